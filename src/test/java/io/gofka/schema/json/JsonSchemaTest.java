package io.gofka.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.Languages;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import io.gofka.schema.language.SchemaSource.Named;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Schemas and JSON are written with ' for ". */
class JsonSchemaTest {
  @Test
  void canonicalTextKeepsOrderAndDigitsAndNormalizedTextSorts() {
    ParsedSchema schema = parse("{ 'title': 'Price',\n 'minimum': 1.50 }");

    assertEquals(json("{'title':'Price','minimum':1.50}"), schema.canonical());
    assertEquals(json("{'minimum':1.50,'title':'Price'}"), schema.normalized());
    assertEquals(Optional.of("Price"), schema.name());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'properties':{'a':{'type':'text'}}} | #/properties/a/type must be one or more of
      {'properties':{'a':7}} | #/properties/a
      {'required':'a'} | #/required must be an array
      {'pattern':'('} | #/pattern has an invalid pattern
      {'multipleOf':1e-999999999} | exponent
      {'items':{'$ref':'#/definitions/a'}} | at #/items/$ref points to nothing
      {'$ref':'#'} | leads back to itself
      {'$ref':'#/definitions/a','definitions':{'a':{'$ref':'#/definitions/b'},'b':{'$ref':'#/definitions/a'}}} | leads back to itself
      {'$ref':'classpath:draft-07/schema'} | not among its references
      {'$ref':'other.json'} | refers to other.json, which is not among its references
      {'type':'object' | line 1
      'string' | must be object or boolean
      """)
  void invalidSchemaIsRefusedWithItsPlace(String text, String cause) {
    RegistryException refusal = assertThrows(RegistryException.class, () -> parse(text));

    assertEquals(RegistryException.INVALID_SCHEMA, refusal.code());
    assertTrue(refusal.getMessage().contains(cause), refusal.getMessage());
  }

  @Test
  void noFileOrUrlIsOpened(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("a.json"), "{}");
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server
          .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
          .configureBlocking(false);
      String url = "http://127.0.0.1:" + server.socket().getLocalPort() + "/a.json";
      for (String address : List.of(url, file.toUri().toString())) {
        for (String text :
            List.of(
                "{'$ref':'@'}",
                "{'$id':'@x','items':{'$ref':'a.json'}}",
                "{'id':'@','items':{'$ref':'#/x'}}")) {
          assertThrows(RegistryException.class, () -> parse(text.replace("@", address)));
        }
        assertEquals(
            "1", write(parse("{'$schema':'" + address + "','$id':'" + address + "'}"), "1"));
        ParsedSchema dynamic =
            parse(
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','$dynamicRef':'"
                    + address
                    + "'}");
        refused("not among its references", () -> write(dynamic, "1"));
      }

      assertNull(server.accept());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'$ref':'city.json'} | city.json
      {'$ref':'./city.json#'} | city.json
      {'$ref':'../common/city.json'} | ../common/city.json
      {'$id':'https://shop.example/user.json','allOf':[{'$ref':'city.json'}]} | city.json
      {'$ref':'https://shop.example/city.json'} | https://shop.example/city.json
      {'$ref':'urn:shop:city'} | city
      """)
  void referenceIsFoundByItsNameOrId(String text, String name) {
    ParsedSchema schema =
        parse(
            text,
            new Named("name.json", json("{'type':'string'}")),
            new Named(name, json("{'$id':'urn:shop:city','items':{'$ref':'/name.json'}}")));

    refused(
        "The field [0] doesn't fit: integer found, string expected", () -> write(schema, "[1]"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '`',
      textBlock =
          """
      {'$schema':'http://json-schema.org/draft-04/schema#','minimum':1,'exclusiveMinimum':true} ¦ 2 ¦ 1
      {'$schema':'https://json-schema.org/draft/2020-12/schema','prefixItems':[{'const':1}]} ¦ [1] ¦ [2]
      {'id':'old','exclusiveMinimum':1,'required':['a','a'],'connect.index':0} ¦ 1.000000000000000000001 ¦ 1
      {'items':{'$ref':'#'},'type':'array'} ¦ [[[]]] ¦ [[1]]
      {'pattern':'^(?!.*x)(a|b)+?c{2}$'} ¦ 'abcc' ¦ 'abcc\\n'
      {'pattern':'^{[[&\\\\]]\\\\p{Letter}[^]}$'} ¦ '{]é1}' ¦ '{a11}'
      {'pattern':'^[\\\\p{Letter}_]+$'} ¦ 'é_' ¦ '1'
      {'pattern':'^\\\\p{Uppercase_Letter}[\\\\p{gc=Decimal_Number}]\\\\p{Script=Greek}$'} ¦ 'É1α' ¦ 'é1α'
      {'pattern':'^[\\\\u{1F600}-\\\\u{1F64F}]$'} ¦ '😀' ¦ 'u'
      {'pattern':'^[^\\\\0]\\\\0?[\\\\b]$'} ¦ '0\\b' ¦ '\\u0000\\b'
      {'pattern':'^(?<major_version>\\\\d+)-\\\\k<major_version>(?<!0)$'} ¦ '1-1' ¦ '1-2'
      {'$id':'https://shop.test/a.json','$ref':'#/definitions/04112/full','definitions':{'04112':{'full':{'type':'string'}}}} ¦ 'a' ¦ 1
      {'$ref':'#/x/007','x':{'7':{'type':'integer'},'007':{'type':'string'}}} ¦ 'a' ¦ 1
      {'$ref':'#/x/12345678901/0','x':{'12345678901':[{'type':'string'}]}} ¦ 'a' ¦ 1
      {'pattern':'^\\\\s[\\\\s-][^\\\\S]\\\\S$'} ¦ '\u00a0\u2003\ufeffa' ¦ '   \u00a0'
      {'pattern':'a\\\\Bb\\\\b'} ¦ 'abé' ¦ 'abc'
      {'items':{'$ref':'a'},'definitions':{'a':{'$id':'/a','type':'string'}}} ¦ ['a'] ¦ [1]
      {'uniqueItems':true} ¦ {'a':1,'b':1} ¦ [1,1]
      {'format':'date','type':'string'} ¦ 'today' ¦ 1
      """)
  void recordIsValidatedByItsDraft(String text, String valid, String invalid) {
    assertEquals(valid, write(parse(text), valid));
    refused("doesn't fit", () -> write(parse(text), invalid));
  }

  @Test
  void referenceInTheParentFolderIsNotItsNamesake() {
    ParsedSchema schema =
        parse(
            "{'items':[{'$ref':'types.json'},{'$ref':'../types.json'}]}",
            new Named("types.json", json("{'type':'string'}")),
            new Named("../types.json", json("{'type':'integer'}")));

    assertEquals("['x',1]", write(schema, "['x',1]"));
  }

  @Test
  void refusalNamesTheFieldOfTheAlternativeThatWasMeant() {
    ParsedSchema schema =
        parse(
            "{'properties':{'lines':{'oneOf':[{'type':'null'},{'type':'array','items':{'properties':{'n':{'minimum':1}}}}]}}}");

    refused("The field lines[1].n doesn't fit", () -> write(schema, "{'lines':[{},{'n':0}]}"));
  }

  @Test
  void recordIsShownOnOneLineAlthoughItDoesNotFit() {
    ParsedSchema schema = parse("{'type':'string'}");

    assertEquals(
        "{\"a\":1e3}", new String(schema.toJson("12345{\n\"a\": 1e3}".getBytes(UTF_8), 5), UTF_8));
    refused("exactly one", () -> schema.toJson("1 2".getBytes(UTF_8), 0));
    refused("nesting", () -> schema.toJson("[".repeat(100_000).getBytes(UTF_8), 0));
  }

  @Test
  void validationThatWouldNotEndIsGivenUp() {
    String nothingRead = "(|)".repeat(60) + "(?!)";

    refused(
        "takes too long",
        () -> write(parse("{'pattern':'^(.*a){30}$'}"), "'" + "a".repeat(60) + "b'"));
    refused("takes too long", () -> write(parse("{'pattern':'" + nothingRead + "'}"), "''"));
    refused("takes too long", () -> write(parse("{'allOf':[{'$ref':'#'}]}"), "1"));
    refused(
        "takes too long",
        () ->
            write(
                parse("{'type':'array','items':{'anyOf':[{'$ref':'#'},{'$ref':'#'}]}}"),
                "[".repeat(50) + "1" + "]".repeat(50)));
  }

  static String json(String text) {
    return text.replace('\'', '"');
  }

  static ParsedSchema parse(String text, Named... referenced) {
    return Languages.parse(new SchemaSource(SchemaType.JSON, json(text), List.of(referenced)));
  }

  private static String write(ParsedSchema schema, String value) {
    byte[] payload = schema.fromJson(json(value).getBytes(UTF_8), Optional.empty());
    return new String(payload, UTF_8).replace('"', '\'');
  }

  private static void refused(String reason, Executable call) {
    String message = assertThrows(IllegalArgumentException.class, call).getMessage();
    assertTrue(message.contains(reason), message);
  }
}
