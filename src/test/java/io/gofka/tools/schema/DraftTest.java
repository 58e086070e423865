package io.gofka.tools.schema;

import static io.gofka.schema.SchemaType.AVRO;
import static io.gofka.schema.SchemaType.JSON;
import static io.gofka.schema.SchemaType.PROTOBUF;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.schema.SchemaType;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DraftTest {
  private static SchemaType typeOf(String file, String text) {
    return new Draft(file, text.replace('\'', '"'), Optional.empty(), List.of()).language();
  }

  @Test
  void typeIsTheGivenOneOrThatOfTheExtension() {
    assertEquals(JSON, new Draft("a.avsc", "{}", Optional.of(JSON), List.of()).language());
    assertEquals(AVRO, typeOf("A.AVSC", "{'type':'string'}"));
    assertEquals(PROTOBUF, typeOf("a.proto", "{"));
  }

  @Test
  void otherwiseTheTextTellsItAlsoWhenItIsBroken() {
    assertEquals(AVRO, typeOf("a.json", "/* {} */ // x\n {'fields':[],'type' : 'record',"));
    assertEquals(AVRO, typeOf("", "'string'"));
    assertEquals(AVRO, typeOf("", "['null','int']"));
    assertEquals(JSON, typeOf("", "{'type':'object','examples':[{'type':'record'}]}"));
    assertEquals(JSON, typeOf("", "{'$schema':'x','const':{'type':'map'}}"));
    assertEquals(JSON, typeOf("", "{'oneOf':[]}"));
    assertEquals(PROTOBUF, typeOf("", "// {'type':'record'}\n".repeat(20_000) + "message A {}"));
    assertEquals(PROTOBUF, typeOf("", "/* a */ message A { /* b */ }"));
  }
}
