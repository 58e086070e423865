package io.gofka.tools.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TextPieceTest {
  private static final List<String> LINE_ENDS = List.of("\n", "\r\n", "\r");

  @Test
  void csvGivesTheSameRecordsAndLinesWhereverItIsCut() throws IOException {
    for (long seed : Seeds.of(100, 1_000, 1)) {
      var random = new SplittableRandom(seed);
      String end = LINE_ENDS.get(random.nextInt(3));
      var text = new StringBuilder();
      List<String> expected = new ArrayList<>();
      for (int i = 0, line = 2; i < 20; i++) {
        int emptyRows = random.nextInt(2);
        int breaks = random.nextInt(3);
        text.append(end.repeat(emptyRows + 1))
            .append(i)
            .append(",\"x")
            .append("\"\"\n".repeat(breaks))
            .append("\",");
        expected.add(
            "line %s %s {\"id\":\"%2$s\",\"a\":\"x%s\",\"b\":\"\"}"
                .formatted(line + emptyRows, i, "\\\"\\n".repeat(breaks)));
        line += emptyRows + breaks + 1;
      }

      assertEquals(
          expected, inPieces("id,a,b" + text, random.nextInt(8, 30), true), "seed " + seed);
    }
  }

  @Test
  void rowsBeyondTheLimitOfAPieceFollowInTheNextPiece() throws IOException {
    List<String> rows = inPieces("id\n" + "k\n".repeat(10_000) + "last", 100_000, true);

    assertEquals(10_001, rows.size());
    assertEquals("line 10002 last {\"id\":\"last\"}", rows.get(10_000));
  }

  @Test
  void quoteThatIsOpenInTheLastPieceIsNamed() throws IOException {
    assertTrue(
        inPieces("id,a\n1,x\n2,\"y\n3,z\n4,z\n", 6, true).get(1).startsWith("line 3: a quote"));
  }

  @Test
  void jsonLinesKeepTheirSpellingAndGiveTheirKeys() throws IOException {
    assertEquals(
        List.of(
            "line 1 007 {\"id\": \"007\"}",
            "line 3 1.10 {\"id\":1.10}",
            "line 4: no key: the field 'id' is missing or null"),
        inPieces("{\"id\": \"007\"}\r\n\n{\"id\":1.10}\n{}", 5, false));
  }

  private static List<String> inPieces(String file, int size, boolean csv) throws IOException {
    List<String> rows = new ArrayList<>();
    RowOptions options = Inputs.plain("id");
    Optional<CsvHeader> header = Optional.empty();
    var rest = new TextPiece.Text("", 1, true);
    for (int at = 0; rest.more() || !rest.text().isEmpty(); ) {
      int end = Math.min(file.length(), at + size);
      var text =
          new TextPiece.Text(
              rest.text() + file.substring(at, end), rest.firstLine(), end < file.length());
      TextPiece piece =
          csv
              ? TextPiece.ofCsv(text, header, CsvOptions.DEFAULT, options)
              : TextPiece.ofJsonLines(text, new JsonValues(options));
      rows.addAll(Inputs.all(piece));
      header = piece.header();
      rest = piece.rest();
      at = end;
    }
    return rows;
  }
}
