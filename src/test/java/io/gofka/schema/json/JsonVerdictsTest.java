package io.gofka.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.SchemaType;
import io.gofka.schema.language.SchemaSource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether a record fits depends neither on its size nor on how its numbers are written. */
class JsonVerdictsTest {
  private static void assertVerdicts(String schema, String valid, String invalid) {
    var parsed = new JsonSchema(new SchemaSource(SchemaType.JSON, schema, List.of()));
    assertDoesNotThrow(() -> parsed.check(valid.getBytes(UTF_8), 0));
    String reason =
        assertThrows(IllegalArgumentException.class, () -> parsed.check(invalid.getBytes(UTF_8), 0))
            .getMessage();
    assertTrue(reason.contains("doesn't fit"), reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {"type":"integer","maximum":100}          | 1e2              | 1e19
      {"type":"integer","exclusiveMaximum":100} | -1e19            | 1e64
      {"type":"integer","minimum":0}            | 1e19             | -1e64
      {"type":"integer","exclusiveMinimum":0}   | 1e64             | -0.0
      {"multipleOf":2}                          | 4.0              | 9007199254740993
      {"multipleOf":9007199254740993}           | 9007199254740993 | 9007199254740992
      {"enum":[1,{"a":3}]}                      | {"a":3.0}        | {"a":"3"}
      {"const":{"a":[1.0,0]}}                   | {"a":[1,-0.0]}   | {"a":[1.5,0]}
      {"uniqueItems":true}                      | [1,"1",1.5,true] | [1,1.0]
      {"uniqueItems":true}                      | {"a":1,"b":1}    | [{"a":1e20,"b":0.5},{"b":0.50,"a":100000000000000000000}]
      """)
  void numbersAreComparedByValue(String schema, String valid, String invalid) {
    assertVerdicts(schema, valid, invalid);
  }

  @Test
  void uniqueItemsMayHaveTheSameHashCode() {
    String pairs =
        IntStream.range(0, 20_000).mapToObj(i -> List.of(i, -31 * i)).toList().toString();
    assertVerdicts("{\"uniqueItems\":true}", pairs, pairs.replace("]]", "],[0,0]]"));
  }

  @Test
  void contentOfStringsIsNotChecked() {
    assertVerdicts(
        """
        {"type":"string","contentEncoding":"base64","contentMediaType":"application/json"}""",
        "\"YQ==\\n\"",
        "1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"anyOf", "oneOf"})
  void longArrayMayFailAnotherAlternative(String keyword) {
    String start = "[" + "1,".repeat(30_000);
    assertVerdicts(
        """
        {"%s":[{"items":{"type":"string"}},{"items":{"type":"integer"}}]}"""
            .formatted(keyword),
        start + "1]",
        start + "null]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'not':{'not':TEXTS}",
        "'if':TEXTS,'else':false",
        "'allOf':[TEXTS,{'contains':{'type':'string'}},{'anyOf':[TEXTS,true]}]",
        "'anyOf':[TEXTS,TEXTS,true],'unevaluatedItems':false"
      })
  void manyErrorsLetNoRecordPass(String keywords) {
    String schema = "{'$schema':'https://json-schema.org/draft/2020-12/schema'," + keywords + "}";
    assertVerdicts(
        schema.replace("TEXTS", "{'items':{'type':'string'}}").replace('\'', '"'),
        "[\"a\"]",
        "[" + "1,".repeat(1_200) + "1]");
  }

  @Test
  void longTextFitsARepeatedGroup() {
    String start = '"' + "ab".repeat(15_000);
    assertVerdicts("{\"pattern\":\"^(a|b|-)*$\"}", start + '"', start + "c\"");
  }

  @Test
  void repetitionsOfAGroupAreBounded() {
    var parsed =
        new JsonSchema(new SchemaSource(SchemaType.JSON, "{\"pattern\":\"^(a|b)*$\"}", List.of()));
    byte[] text = ('"' + "ab".repeat(2_000_000) + '"').getBytes(UTF_8);
    assertThrows(IllegalArgumentException.class, () -> parsed.check(text, 0));
  }
}
