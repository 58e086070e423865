package io.gofka.schema.protobuf;

import static io.gofka.schema.protobuf.ProtobufSchemaTest.assertContains;
import static io.gofka.schema.protobuf.ProtobufSchemaTest.parse;
import static io.gofka.schema.protobuf.ProtobufSchemaTest.proto3;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.DynamicMessage;
import io.gofka.schema.language.SchemaSource;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class EvolutionTest {
  private static String reasons(String readerFields, String writerFields) {
    String types = " } message B {} message C {} enum E { X = 0; }";
    return String.join(
        "\n",
        proto3("message A { " + readerFields + types)
            .whyItCantRead(proto3("message A { " + writerFields + types)));
  }

  private static void assertBothWays(String one, String other) {
    assertEquals("", reasons(one, other) + reasons(other, one));
  }

  @Test
  void everydayChangesPassBothWays() {
    assertBothWays("int32 a = 1; A next = 2;", "reserved 1; A renamed = 2; string b = 3;");
    assertBothWays(
        "int32 a = 1; string s = 2; bool e = 3;", "optional uint64 a = 1; bytes s = 2; E e = 3;");
    assertBothWays("map<string, B> m = 1; map<int32, B> gone = 2;", "map<string, B> renamed = 1;");
    assertBothWays("string s = 1; B b = 2;", "repeated string s = 1; repeated B b = 2;");
    assertBothWays("string s = 1;", "oneof o { string s = 1; int32 added = 2; }");
    assertBothWays("enum F { Y = 0; } F f = 1;", "enum F { Y = 0; Z = 1; } F f = 1;");
  }

  @Test
  void otherEncodingOrOtherMessageIsAReason() {
    assertEquals(
        "A.a (field 1): its type is string in the reader's schema, and int32 in the writer's schema.",
        reasons("string a = 1;", "int32 a = 1;"));
    assertContains("sint32", reasons("sint32 a = 1;", "int32 a = 1;"));
    assertContains("its type is B", reasons("B a = 1;", "C a = 1;"));
    assertContains("MEntry.value", reasons("map<string, B> m = 1;", "map<string, int32> m = 1;"));
    assertContains("a single value", reasons("int32 a = 1;", "repeated int32 a = 1;"));
  }

  @Test
  void oneofMayGainFieldsButNotLoseOrGatherThem() {
    String two = "oneof o { int32 a = 1; int32 b = 2; }";
    assertEquals("", reasons(two, "oneof o { int32 a = 1; }"));
    assertContains(
        "A.b (field 2): the writer's schema has it in the oneof o",
        reasons("oneof o { int32 a = 1; }", two));
    assertContains("in the oneof o", reasons("oneof renamed { int32 a = 1; }", two));
    assertContains("keeps only one of a, b", reasons(two, "int32 a = 1; optional int32 b = 2;"));
  }

  @Test
  void packageMessagesAndRequiredFieldsMustStay() {
    assertContains("package", proto3("package a;").whyItCantRead(proto3("package b;")).get(0));
    assertEquals("", reasons("message N {}", ""));
    assertContains("A.N: the writer's schema has this message", reasons("", "message N {}"));
    assertContains(
        "requires it",
        parse("message A { required int32 a = 1; }")
            .whyItCantRead(parse("message A { optional int32 a = 1; }"))
            .get(0));
  }

  @Test
  void importedMessageMayMoveToAnotherPackage() {
    Function<String, ProtobufSchema> in =
        name ->
            parse(
                "import 'b'; message A { optional " + name + ".B b = 1; }",
                new SchemaSource.Named("b", "package " + name + "; message B {}"));
    assertEquals(List.of(), in.apply("v2").whyItCantRead(in.apply("v1")));
  }

  @Test
  void changeInAReferenceCounts() {
    String text = "import 'b'; message A { optional B b = 1; }";
    var reader = parse(text, new SchemaSource.Named("b", "message B { optional float x = 1; }"));
    var writer = parse(text, new SchemaSource.Named("b", "message B { optional double x = 1; }"));
    assertContains("B.x (field 1)", reader.whyItCantRead(writer).get(0));
  }

  @Test
  void readerMayDropARequiredFieldAndRepeatANumber() throws IOException {
    var older = parse("message A { required int32 gone = 1; optional int32 n = 2; }");
    var newer = parse("message A { repeated int32 n = 2; }");
    var type = newer.file().findMessageTypeByName("A");

    assertEquals(
        List.of(7),
        DynamicMessage.parseFrom(type, new byte[] {8, 1, 16, 7})
            .getField(type.findFieldByName("n")));
    assertEquals(List.of(), newer.whyItCantRead(older));
    assertEquals(2, older.whyItCantRead(newer).size());
  }
}
