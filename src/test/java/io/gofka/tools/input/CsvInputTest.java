package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ManualClock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables of cases, a tilde is a line break. */
class CsvInputTest {
  private static List<String> read(String text, CsvOptions csv, String key) throws IOException {
    return Inputs.all(Inputs.csv(text.replace("~", "\r\n"), csv, Inputs.plain(key)));
  }

  private static void assertSome(String start, List<String> rows) {
    assertTrue(rows.stream().anyMatch(row -> row.startsWith(start)), rows.toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '§',
      textBlock =
          """
      id,name,price~007,"Ann~""A"", B","1,5"                                  # 2
      id\tname\tprice~007\t"Ann~""A"", B"\t1,5~                               # 2
      id|name|price~="007"|"Ann~""A"", B"|1,5~~                               # 2
      sep=;~id;name;price~007;"Ann~""A"", B";1,5                              # 3
      Orders, March;;~;;~id;name;price~;;~007;"Ann~""A"", B";1,5~;;           # 5
      Orders~Exported;2026-01-01~~id; name ;price;;~007;"Ann~""A"", B";1,5;;  # 5
      ~;Orders;;~;id;name;price~;007;"Ann~""A"", B";1,5                       # 4
      """)
  void everyFormOfASheetGivesTheSameRecord(String text, int line) throws IOException {
    assertEquals(
        List.of(
            "line "
                + line
                + " 007 {\"id\":\"007\",\"name\":\"Ann\\r\\n\\\"A\\\", B\",\"price\":\"1,5\"}"),
        read("\uFEFF" + text, CsvOptions.DEFAULT, "id"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '§',
      quoteCharacter = '`',
      textBlock =
          """
      id,a~1,"x~y"~2~3,z      # line 4: has 1 cell, but the header has 2
      id,a~1,x,y~2,x,y        # line 2: has 3 cells, but the header has 2
      id~a~b,c~d~e            # line 3: has 2 cells, but the header has 1
      id,a~1,x~2,"y~3,z       # line 3: a quote in this row is never closed
      id,a~1,"x~2,"y"~        # line 2: text follows the closing quote
      id,a~,x                 # line 2: no key
      id,a,a~1,2,3            # line 1: two columns are named 'a'
      no,a~1,2                # line 1: there is no column 'id'; the header has: no, a
      ID,Id~1,2               # line 1: 'id' could be the column 'ID' or 'Id'
      ,id~007,a~1,b           # line 2: column 1 has '007', but no name
      id,,a~x,0,y             # line 2: column 2 has '0', but no name
      id,a~1,x~id,a           # line 3: repeats the header
      1,x~2,y                 # line 1: doesn't look like a header
      id~Doe, Jane~Roe, Max   # line 2: could be the header, or a row
      Shop,North~~id,a~1,x    # line 1: could be the header or a title
      id,a~1,"5" x~id;y~x;z"  # line 2: text follows the closing quote
      a,"5" x~id;y~x;z"       # line 2: could be the header, or part of a quoted cell
      "a"~b,"5" x;id~p;q~r;s" # line 2: could be the header, or part of a quoted cell
      """)
  void badRowIsNamedByItsLine(String text, String problem) throws IOException {
    assertSome(problem, read(text, CsvOptions.DEFAULT, "id"));
  }

  /** The header is searched in the first 100 lines. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5, 500})
  void tableInAQuotedCellDoesNotChooseTheDelimiter(int lines) throws IOException {
    for (String outer : List.of(",", ";", "\t", "|")) {
      for (String inner : List.of(",", ";", "\t", "|")) {
        String cell = "first" + ("~x" + inner + "y").repeat(lines);
        String json = cell.replace("~", "\\r\\n").replace("\t", "\\t");

        assertEquals(
            List.of("line 2 a {\"id\":\"a\",\"text\":\"" + json + "\"}"),
            read("id" + outer + "text~a" + outer + '"' + cell + '"', CsvOptions.DEFAULT, "id"));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '§',
      quoteCharacter = '`',
      textBlock =
          """
      id,tags (a;b)~1,"red;"~2,green                                       # line 3 2 {
      id,"name; alias"~1,"Ann; A"~2,"Bob; B"                               # line 3 2 {
      Orders, May;;~Berlin, North;;~id;a;b~1;1,5;"call~"~2;2,5;x~3;3,5;y   # line 7 3 {
      Orders, May\t~id\thtml~a\t<b style="color:red;">                     # line 3 a {
      "Cities: ""A"",""B""\",,~id,name,city~1,Ann,A                         # line 3 1 {
      """)
  void quoteBesideAnotherDelimiterDoesNotChooseIt(String text, String last) throws IOException {
    assertSome(last, read(text, CsvOptions.DEFAULT, "id"));
  }

  @Test
  void quotedCellsOfSeveralRowsDoNotChooseTheDelimiter() throws IOException {
    List<String> cells = List.of("x", "x;y", "\"x;\"", "\"~\"", "\"~p;q~r;s~t;u~v;w\"", "\";~;\"");
    for (String first : cells) {
      for (String second : cells) {
        for (String third : cells) {
          String text = "id,text~a,%s~b,%s~c,%s".formatted(first, second, third);

          assertEquals(
              List.of("a", "b", "c"),
              read(text, CsvOptions.DEFAULT, "id").stream().map(row -> row.split(" ")[2]).toList(),
              text);
        }
      }
    }
  }

  @Test
  void titleWithEmptyCellsCountsForItsDelimiter() throws IOException {
    assertEquals(
        List.of("line 3 a {\"id\":\"a\",\"price, EUR\":\"1,5\"}"),
        read("Orders, May;~id;price, EUR~a;1,5", CsvOptions.DEFAULT, "id"));
  }

  @Test
  void longQuotedCellBelowATitleIsNoTable() throws IOException {
    String text = "Report~id,text~a,\"first" + "~id;y".repeat(500) + '"';

    assertSome("line 1: there is no column 'id'", read(text, CsvOptions.DEFAULT, "id"));
  }

  @Test
  void rowInAnotherCharsetIsNamed() throws IOException {
    var latin = new ByteArrayInputStream("a,b\nx,y\nZoë,y".getBytes(ISO_8859_1));

    assertSome(
        "line 3: not UTF-8",
        Inputs.all(new CsvInput(latin, CsvOptions.DEFAULT, Inputs.plain(null))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"\n", "xx", ",,"})
  void endlessRowIsRefused(String firstAndRepeated) throws IOException {
    InputStream endless =
        new InputStream() {
          @Override
          public int read() {
            return firstAndRepeated.charAt(1);
          }

          @Override
          public int read(byte[] target, int offset, int length) {
            Arrays.fill(target, offset, offset + length, (byte) read());
            return length;
          }
        };
    var in =
        new SequenceInputStream(
            new ByteArrayInputStream(Records.utf8("a,b\n1," + firstAndRepeated)), endless);

    assertSome(
        "line 2: the row has more than",
        Inputs.all(new CsvInput(in, CsvOptions.DEFAULT, Inputs.plain(null))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '§',
      quoteCharacter = '`',
      textBlock =
          """
      ; #   # 19,90                # {"n":19.90}
      ; #   # -1.234,5             # {"n":-1234.5}
      ; #   # 0,125                # {"n":0.125}
      ; #   # 1.234                # set --decimal-mark
      ; # , # 1.234                # {"n":1234}
      ; # . # 1.234                # {"n":1.234}
      ; # , # 1.5                  # set --decimal-mark
      , #   # 1.234                # {"n":1.234}
      , #   # "1,234"              # set --decimal-mark
      , #   # "1 234,567"          # set --decimal-mark
      , #   # "1,234.50"           # {"n":1234.50}
      , #   # 12345678901234567891 # {"n":12345678901234567891}
      | #   # 12.500               # set --decimal-mark
      , #   # TRUE                 # {"n":true}
      , #   # 007                  # make the field a string
      , #   # 5%                   # not a number such as 19.9
      """)
  void numberHasOneMeaningOrIsRefused(String delimiter, String mark, String cell, String end)
      throws IOException {
    var csv =
        new CsvOptions(
            Optional.of(delimiter),
            Optional.empty(),
            List.of(),
            Optional.ofNullable(mark),
            Optional.empty(),
            CellDates.UNKNOWN,
            List.of("n"),
            List.of("x"),
            false);

    String row = read("x" + delimiter + "n~" + delimiter + cell, csv, null).get(0);

    assertTrue(row.endsWith(end), row);
  }

  @Test
  void givenHeaderLineAndTableOverrideWhatIsDetected() throws IOException {
    var csv =
        new CsvOptions(
            Optional.empty(),
            Optional.of(2L),
            List.of(),
            Optional.empty(),
            Optional.of("NA"),
            CellDates.UNKNOWN,
            List.of(),
            List.of("2026"),
            true);

    assertEquals(
        List.of("line 3 null {\"key\":\"k\",\"value\":null}"),
        read("a,b,c~key,value,2026~k,NA,1", csv, null));
  }

  @Test
  void exportedFieldsAreNestedAgainAndAnEmptyValueIsNoTombstone() throws IOException {
    assertEquals(
        List.of(
            "line 2 007 {\"to\":{\"name\":\"=A1\"}}",
            "line 3: no field of the value is set, so the row is a tombstone or a record without these fields; export it with --exact to tell them apart"),
        read("key,value.to.name,value.note~=\"007\",'=A1,~k,,", CsvOptions.DEFAULT, null));
  }

  @Test
  void columnIsUnusedOnlyInAnExport() throws IOException {
    assertSome(
        "line 1: the column 'topic' would not be sent",
        read("topic,value~hall,21", CsvOptions.DEFAULT, null));
    assertSome(
        "line 2 k v",
        read(
            "topic,partition,offset,time,key,value,headers~t,0,0,,k,v,", CsvOptions.DEFAULT, null));
  }

  @Test
  void cellOfAnExportWithoutFormatsIsRefusedIfItHasTwoMeanings() throws IOException {
    List<String> rows = read("key,value~k,AAE=~k,", CsvOptions.DEFAULT, null);

    assertSome("line 2: the value could be text, or binary", rows);
    assertSome("line 3: no value", rows);
  }

  @Test
  void skippedColumnCanBeTheKey() throws IOException {
    var csv =
        new CsvOptions(
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            CellDates.UNKNOWN,
            List.of(),
            List.of("key"),
            false);

    assertEquals(List.of("line 2 k v"), read("key,value~k,v", csv, "key"));
  }

  @Test
  void whatTheBrokersWouldRefuseIsABadRow() throws IOException {
    var rules =
        new TopicRules(
            Map.of(
                "max.message.bytes",
                "100",
                "cleanup.policy",
                "compact",
                "message.timestamp.after.max.ms",
                "1000"),
            1,
            1000,
            false);
    String text = "key,value,time\n,v,\nk," + "v".repeat(50) + ",\nk,v,2999-01-01T00:00Z\nk,v,";

    List<String> rows =
        Inputs.all(
            rules.applyTo(
                Inputs.csv(text, CsvOptions.DEFAULT, Inputs.plain(null)),
                new ManualClock(),
                Inputs.plain(null)));

    List.of(
            "line 2: no key",
            "line 3: the record takes 119 bytes",
            "line 4: the time",
            "line 5 k v")
        .forEach(row -> assertSome(row, rows));
  }

  private static List<String> list(String names) {
    return names == null ? List.of() : List.of(names.split(",", -1));
  }

  private static CsvOptions options(Long headerLine, String names, String json, String skipped) {
    return new CsvOptions(
        Optional.empty(),
        Optional.ofNullable(headerLine),
        list(names),
        Optional.empty(),
        Optional.empty(),
        CellDates.UNKNOWN,
        list(json),
        list(skipped),
        false);
  }

  /** The columns are the file, and the options for header line, names, skipped columns and key. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '§',
      quoteCharacter = '`',
      textBlock =
          """
      ,ID,n~0,a,5                        #   #         #      # id
      "","ID","n"~"1","a",5              #   #         #      # ID
      "";"ID";"n"~"Mazda RX4";"a";5      #   #         # 1    # 2
      "ID","n"~"1","a",5                 # 1 # ,ID,n   #      # id
      a;5                                #   # ID,n    #      # id
      sep=|~a|5                          #   # ID,n    #      # id
      a;Rent, May, flat;5;               #   # ID,x,n  # X    # id
      Account 7;;~Text;Text;Sum~a;b;5    # 2 # ID,x,n  # x    # 1
      """)
  void filesOfPandasRAndBanksGiveTheSameRecord(
      String text, Long headerLine, String names, String skipped, String key) throws IOException {
    assertEquals(
        List.of("line " + text.split("~").length + " a {\"ID\":\"a\",\"n\":5}"),
        read(text, options(headerLine, names, "N", skipped), key));
  }

  @Test
  void rowNumbersAreLeftOutWithAWarningUnlessTheyAreTheKeys() throws IOException {
    List<String> warnings = new ArrayList<>();
    for (String key : Arrays.asList("1", null)) {
      assertEquals(
          List.of("line 2 " + key + " {\"a\":\"x\"}"),
          Inputs.all(
              Inputs.csv(
                  ",a\n1,x",
                  CsvOptions.DEFAULT,
                  Inputs.options(key, LineSchemas.NONE, warnings::add))));
      assertEquals(key == null ? 1 : 0, warnings.size());
    }
  }

  @Test
  void withNamesNoRowIsTakenForATitleAndAHeaderIsNoRecord() throws IOException {
    CsvOptions named = options(null, "a,b", null, null);

    assertEquals(
        List.of(
            "line 1 null {\"a\":\"x\",\"b\":\"\"}",
            "line 2 null {\"a\":\"y\",\"b\":\"1\"}",
            "line 3 null {\"a\":\"z\",\"b\":\"2\"}"),
        read("x,~y,1~z,2", named, null));
    assertSome("line 1: repeats the header", read("a,b~x,1", named, null));
    assertSome("line 1: has 3 cells, but the header has 2", read("x;1;2~y;3;4", named, null));
  }

  @Test
  void rowThatLooksLikeATitleGetsAWarningInAFileWithoutAHeader() throws IOException {
    List<String> warnings = new ArrayList<>();
    RowOptions options = Inputs.options(null, LineSchemas.NONE, warnings::add);

    Inputs.all(Inputs.csv("Account 7;\nx;1\ny;2", options(null, "a,b", null, null), options));

    assertSome("this row is taken as a record; if it is a title", warnings);
  }
}
