package io.gofka.schema.avro;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.Languages;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import io.gofka.schema.language.SchemaSource.Named;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Schemas and JSON are written with ' for ". */
class AvroSchemaTest {
  private static final String EVENTS =
      "["
          + record("Created", field("id", "'int'"))
          + ","
          + record("Deleted", field("id", "'int'"))
          + ","
          + record("Paid", field("id", "'int'"), field("sum", "'int'"))
          + "]";
  private static final String LIST = record("Node", "{'name':'next','type':['null','Node']}");

  @Test
  void canonicalTextHasAvrosOrderAndNamesReferencedTypes() {
    Named address =
        new Named("shop.Address", json(record("shop.Address", field("city", "'string'"))));
    ParsedSchema schema =
        parse(
            "{ 'name':'shop.User', 'x':1, 'fields':[{'type':'Address', 'name':'home'}, {'name':'n','type':{'type':'int'}}], 'type':'record'}",
            address);

    assertEquals(
        json(
            "{'type':'record','name':'User','namespace':'shop','fields':[{'name':'home','type':'Address'},{'name':'n','type':'int'}],'x':1}"),
        schema.canonical());
    assertEquals(schema.canonical(), schema.normalized());
    assertEquals(Optional.of("shop.User"), schema.name());
    assertEquals(
        "{'home':{'city':'Ulm'},'n':1}", thereAndBack(schema, "{'n':1,'home':{'city':'Ulm'}}"));
    assertEquals(json("['shop.Address']"), parse("[ 'shop.Address' ]", address).canonical());
    assertEquals(json("'string'"), parse("{'type':'string'}").canonical());
  }

  @Test
  void normalizedTextIgnoresTheOrderOfPropertiesAndAliases() {
    ParsedSchema one =
        parse("{'type':'fixed','name':'F','size':1,'a':1,'b':2,'aliases':['X','Y']}");
    ParsedSchema other =
        parse("{'type':'fixed','name':'F','size':1,'b':2,'a':1,'aliases':['Y','X']}");

    assertNotEquals(one.canonical(), other.canonical());
    assertEquals(one.normalized(), other.normalized());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'type':'record','name':'R'} | Record has no fields
      {'type':'record','name':'R','fields':[{'name':'a','type':'Nope'}]} | Nope
      'Nope' | Nope
      {'type': | line 1
      'int' 'int' | 'int'
      `` | It is empty
      {'type':'record','name':'R','fields':[{'name':'a','type':['null','strng']}]} | The field R.a has the unknown type 'strng'
      {'type':'record','name':'R','fields':[{'name':'a','type':{'type':'aray','items':'R'}}]} | The field R.a has the unknown type 'aray'
      {'type':'recrod','name':'R','fields':[]} | unknown type 'recrod'
      {'type':'double','default':NaN} | JSON has no NaN; write it in quotes (line 1
      """)
  void invalidSchemaIsRefusedWithItsCause(String text, String cause) {
    RegistryException refusal = assertThrows(RegistryException.class, () -> parse(text));

    assertEquals(RegistryException.INVALID_SCHEMA, refusal.code());
    assertTrue(refusal.getMessage().contains(json(cause)), refusal.getMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      'string' | 'é😀' | 0cc3a9f09f9880
      'bytes' | 'aÿ' | 61ff
      ['null','bytes'] | 'a' | 020261
      'long' | -9223372036854775808 | ffffffffffffffffff01
      'float' | 0.1 | cdcccc3d
      'double' | 'NaN' | 000000000000f87f
      ['long','double'] | 1.0 | 02000000000000f03f
      ['double','long'] | 1 | 0202
      ['null','int','long','double','string'] | {'long':7} | 040e
      ['int','long'] | 2147483648 | 028080808010
      ['long','int'] | {'int':7} | 020e
      'float' | -0.0 | 00000080
      'double' | -0.0 | 0000000000000080
      ['string','double'] | {'double':'NaN'} | 02000000000000f87f
      ['bytes','double'] | 'NaN' | 00064e614e
      [{'type':'int','logicalType':'time-millis'},'long'] | {'int':-1} | 0001
      ['float','double'] | {'float':1.0} | 000000803f
      ['bytes','string'] | 'a' | 020261
      ['bytes','string'] | {'bytes':'a'} | 000261
      {'type':'map','values':{'type':'array','items':'boolean'}} | {'a':[true],'b':[]} | 04026102010002620000
      {'type':'bytes','logicalType':'decimal','precision':30,'scale':2} | 184467440737095516.16 | 010000000000000000
      {'type':'fixed','name':'D','size':3,'logicalType':'decimal','precision':4,'scale':2} | -0.10 | fffff6
      {'type':'int','logicalType':'date'} | '1969-12-31' | 01
      {'type':'int','logicalType':'time-millis'} | '00:00:00.001' | 02
      {'type':'int','logicalType':'time-millis'} | -1 | 01
      {'type':'long','logicalType':'timestamp-micros'} | '1969-12-31T23:59:59.999999Z' | 01
      {'type':'long','logicalType':'timestamp-nanos'} | '1677-09-21T00:12:43.145224192Z' | ffffffffffffffffff01
      {'type':'long','logicalType':'timestamp-millis'} | '+292278994-08-17T07:12:55.807Z' | feffffffffffffffff01
      {'type':'long','logicalType':'local-timestamp-millis'} | '1970-01-01T00:00:00' | 00
      {'type':'fixed','name':'U','size':16,'logicalType':'uuid'} | '123e4567-e89b-12d3-a456-426614174000' | 123e4567e89b12d3a456426614174000
      {'type':'string','java-class':'java.io.File'} | 'a' | 0261
      """)
  void valueHasOneJsonAndOnePayload(String schema, String value, String hex) {
    assertEquals(value, read(parse(schema), hex));
    assertArrayEquals(HexFormat.of().parseHex(hex), write(parse(schema), value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      ['null','string'] | {'string':'a'} | 'a'
      ['null',{'type':'map','values':'int'}] | {'map':{'a':1}} | {'a':1}
      ['null',{'type':'map','values':'int'}] | {'map':1} | {'map':1}
      {'type':'long','logicalType':'timestamp-millis'} | '2025-01-31T14:45:00+01:00' | '2025-01-31T13:45:00Z'
      {'type':'int','logicalType':'date'} | 1 | '1970-01-02'
      {'type':'long','logicalType':'timestamp-millis'} | '2026-01-01 09:14:00Z' | '2026-01-01T09:14:00Z'
      {'type':'long','logicalType':'timestamp-millis'} | '2026-01-01T09:14:00+0100' | '2026-01-01T08:14:00Z'
      {'type':'long','logicalType':'timestamp-micros'} | '2026-01-01 09:14 -01' | '2026-01-01T10:14:00Z'
      {'type':'long','logicalType':'local-timestamp-millis'} | '2026-01-01 09:14' | '2026-01-01T09:14:00'
      'double' | -0 | -0.0
      'int' | -0 | 0
      {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | '1.5' | 1.50
      """)
  void otherFormsAreReadToo(String schema, String given, String shown) {
    assertEquals(shown, thereAndBack(parse(schema), given));
  }

  @Test
  void recordsThatLookAlikeNeedTheirNames() {
    ParsedSchema events = parse(EVENTS);

    assertEquals("{'id':1,'sum':2}", thereAndBack(events, "{'Paid':{'id':1,'sum':2}}"));
    assertEquals("{'Deleted':{'id':1}}", thereAndBack(events, "{'Deleted':{'id':1}}"));
    refused("fits both Created and Deleted", () -> write(events, "{'id':1}"));
    refused(
        "The field sum must be a whole number", () -> write(events, "{'Paid':{'id':1,'sum':'x'}}"));
  }

  @Test
  void missingFieldsGetTheirDefaults() {
    ParsedSchema schema =
        parse(
            record(
                "R",
                "{'name':'a','type':['null','int'],'default':null}",
                "{'name':'b','type':['null','string'],'default':'x'}",
                "{'name':'c','type':{'type':'bytes','logicalType':'decimal','precision':4,'scale':1},'default':'1'}",
                "{'name':'d','type':'int','default':null}"));

    assertEquals("{'a':null,'b':'x','c':4.9,'d':1}", thereAndBack(schema, "{'d':1}"));
    refused("The field d is missing, and its default", () -> write(schema, "{}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      'int' | {} | lines[0].a is missing
      ['null',{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}] | {'a':{'bytes':'1'}} | lines[0].a is a decimal, and
      'string' | {'a':'\\ud83d'} | lines[0].a has half of a surrogate pair
      {'type':'map','values':'int'} | {'a':{'\\ud83d':1}} | surrogate
      'int' | {'a':1,'b':2} | lines[0].b is not in Line, which has a.
      'int' | {'a':1,'a':2} | Duplicate field
      'int' | {'a':2147483648} | lines[0].a must be a whole number of 32 bits
      ['null','int'] | {'a':1.5} | lines[0].a must be a whole number
      ['int','boolean'] | {'a':'x'} | lines[0].a must be int or boolean
      'float' | {'a':1e39} | lines[0].a must be within the range
      'bytes' | {'a':'€'} | lines[0].a must be a string with a character
      {'type':'enum','name':'E','symbols':['X','Y']} | {'a':'Z'} | lines[0].a must be one of X, Y
      {'type':'string','logicalType':'uuid'} | {'a':'1-1-1-1-1'} | lines[0].a must be a uuid
      {'type':'int','logicalType':'date'} | {'a':'2025-02-30'} | lines[0].a must be a date
      {'type':'int','logicalType':'time-millis'} | {'a':'10:00:00.0001'} | exactly
      {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | {'a':0.001} | 2 behind it
      {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | {'a':100} | 2 digits before
      """)
  void refusalNamesTheField(String type, String line, String reason) {
    ParsedSchema order =
        parse(
            record(
                "Order",
                field(
                    "lines",
                    "['null',{'type':'array','items':" + record("Line", field("a", type)) + "}]")));

    refused(reason, () -> write(order, "{'lines':[" + line + "]}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      'string' | feffffff0f | claims 2147483647 bytes
      {'type':'fixed','name':'F','size':2000000000} | 00 | claims 2000000000 bytes
      {'type':'array','items':'null'} | feffffffffffffff7f | too many values
      {'type':'array','items':'int'} | feffffffffffffff7f02 | beyond the end
      ['null','int'] | 04 | index 2
      'int' | 0000 | before the end
      'int' | ffffffffffffffff | invalid number
      {'type':'record','name':'R','fields':[{'name':'r','type':'R'}]} | 00 | nested deeper
      """)
  void payloadIsNotBelieved(String schema, String hex, String reason) {
    refused(reason, () -> read(parse(schema), hex));
  }

  @Test
  void recursionIsBounded() {
    assertEquals("{'next':{'next':null}}", read(parse(LIST), "0200"));
    refused("nested deeper", () -> read(parse(LIST), "02".repeat(100_000)));
    refused(
        "nested deeper",
        () -> write(parse(record("R", "{'name':'r','type':'R','default':{}}")), "{}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'name':'a','type':'long'} | {'name':'a','type':'int'} |
      {'name':'b','type':'int','aliases':['a']} | {'name':'a','type':'int'} |
      {'name':'b','type':'int','default':0} | {'name':'a','type':'int'} |
      {'name':'b','type':'int'} | {'name':'a','type':'int'} | in[].b has no default in the reader's schema, and is missing in the writer's schema
      {'name':'a','type':'int'} | {'name':'a','type':['null','int']} | in[].a can be null in the writer's schema, which the reader's schema can't read as int
      {'name':'a','type':['null','int']} | {'name':'a','type':'string'} | in[].a can be string in the writer's schema, but only null or int in the reader's schema
      {'name':'a','type':{'type':'enum','name':'E','symbols':['X']}} | {'name':'a','type':{'type':'enum','name':'E','symbols':['X','Y']}} | in[].a can be Y in the writer's schema, but the enum in the reader's schema has no such symbol and no default
      {'name':'a','type':{'type':'fixed','name':'F','size':1}} | {'name':'a','type':{'type':'fixed','name':'F','size':2}} | in[].a has 2 bytes in the writer's schema, but 1 in the reader's schema
      {'name':'a','type':{'type':'fixed','name':'F','size':1}} | {'name':'a','type':{'type':'fixed','name':'G','size':1}} | in[].a has the type name G in the writer's schema, but F in the reader's schema, without an alias
      """)
  void reasonNamesTheFieldAlsoWithinAUnion(String read, String written, String reason) {
    assertEquals(
        reason == null ? List.of() : List.of("The field " + reason + "."),
        nested(read).whyItCantRead(nested(written)));
  }

  @Test
  void faultThatIsReachedInExponentiallyManyWaysIsAnsweredAtOnce() {
    List<String> reasons = diamonds("'int'").whyItCantRead(diamonds("'string'"));

    assertTrue(reasons.get(0).contains("too complex"), reasons.get(0));
    assertEquals(List.of(), diamonds("['null','int']").whyItCantRead(diamonds("'int'")));
  }

  private static String logical(String type, String name) {
    return "{'type':'" + type + "','logicalType':'" + name + "'}";
  }

  private static String decimal(int precision, int scale) {
    return "{'type':'bytes','logicalType':'decimal','precision':%s,'scale':%s}"
        .formatted(precision, scale);
  }

  private static List<String> reasonsAgainstChange(String written, String read) {
    return nested(field("a", read)).whyItCantRead(nested(field("a", written)));
  }

  @Test
  void logicalTypeThatWouldMisreadTheNumberIsIncompatible() {
    String millis = logical("long", "timestamp-millis");
    String micros = logical("long", "timestamp-micros");

    assertEquals(
        List.of(
            "The field in[].a is decimal with scale 2 in the writer's schema, which the reader's schema would misread as decimal with scale 4."),
        reasonsAgainstChange(decimal(9, 2), decimal(9, 4)));
    assertEquals(1, reasonsAgainstChange(millis, "['null'," + micros + "]").size());
    assertEquals(1, reasonsAgainstChange(logical("int", "date"), "['null'," + millis + "]").size());
  }

  @Test
  void logicalTypeMayBeAddedRemovedOrWidened() {
    String millis = logical("long", "timestamp-millis");
    String date = logical("int", "date");
    String both =
        "[%s,%s]"
            .formatted(
                record("A", field("at", millis)),
                record("B", field("at", logical("long", "timestamp-micros"))));

    assertEquals(List.of(), reasonsAgainstChange("'long'", millis));
    assertEquals(List.of(), reasonsAgainstChange(millis, "'long'"));
    assertEquals(
        List.of(), reasonsAgainstChange(millis, logical("long", "local-timestamp-millis")));
    assertEquals(List.of(), reasonsAgainstChange(decimal(9, 2), decimal(12, 2)));
    assertEquals(List.of(), reasonsAgainstChange(date, "[" + millis + "," + date + "]"));
    assertEquals(List.of(), reasonsAgainstChange(both, both));
  }

  private static ParsedSchema diamonds(String innermost) {
    String type = record("R0", field("a", innermost));
    for (int i = 1; i < 30; i++) {
      type = record("R" + i, field("a", type), field("b", "'R" + (i - 1) + "'"));
    }
    return parse(type);
  }

  private static ParsedSchema nested(String field) {
    return parse(
        record(
            "Out", field("in", "['null',{'type':'array','items':" + record("In", field) + "}]")));
  }

  private static String record(String name, String... fields) {
    return "{'type':'record','name':'" + name + "','fields':[" + String.join(",", fields) + "]}";
  }

  private static String field(String name, String type) {
    return "{'name':'" + name + "','type':" + type + "}";
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static ParsedSchema parse(String text, Named... referenced) {
    return Languages.parse(new SchemaSource(SchemaType.AVRO, json(text), List.of(referenced)));
  }

  private static byte[] write(ParsedSchema schema, String value) {
    return schema.fromJson(json(value).getBytes(UTF_8), Optional.empty());
  }

  private static String read(ParsedSchema schema, String hex) {
    return new String(schema.toJson(HexFormat.of().parseHex("0000000007" + hex), 5), UTF_8)
        .replace('"', '\'');
  }

  private static String thereAndBack(ParsedSchema schema, String value) {
    return read(schema, HexFormat.of().formatHex(write(schema, value)));
  }

  private static void refused(String reason, Executable call) {
    String message = assertThrows(IllegalArgumentException.class, call).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void namedTypeMayStandInBraces() {
    String text =
        """
   /* old */ {'type':'record','name':'R','namespace':'shop','fields':[
   {'name':'a','type':{'type':'record','name':'Address','fields':[{'name':'type','type':'string'}]}},
   {'name':'b','type':%1$s,'default':{'type':'shop.Address'}},
   {'name':'c','type':['null',%1$s,%2$s]},
   {'name':'d','type':{'type':'array','items':{'type':'map','values':%1$s}}},
   {'name':'e','type':{'type':'double'},'default':1.10}]}""";

    assertEquals(
        parse(text.formatted("'shop.Address'", "'R'")).canonical(),
        parse(text.formatted("{'type':'shop.Address'}", "{'type':'R','doc':'x'}")).canonical());
  }
}
