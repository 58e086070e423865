package io.gofka.schema.protobuf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.Languages;
import io.gofka.schema.language.SchemaSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ProtobufSchemaTest {
  private static final String PROTO3 = "syntax = \"proto3\";\n";

  private static final String ORDER =
      """
      syntax = "proto3";
      package shop;

      import "google/protobuf/timestamp.proto";
      import "confluent/meta.proto";

      option java_package = "größe";

      message Order {
        reserved 9, 20 to max;
        reserved "old";
        int64 order_id = 1 [(confluent.field_meta) = { doc: "é \\"x\\"" tags: "a" tags: "b" }];
        message Line {
          uint32 count = 1 [json_name = "n", deprecated = true];
        }
        map<string, Line> lines = 2;
        oneof payment {
          string card = 4;
          bytes token = 3;
        }
        optional State state = 5;
        repeated google.protobuf.Timestamp times = 6;

        message Note {
        }
      }

      enum State {
        option allow_alias = true;
        NEW = 0;
        OPEN = 0;
        LOST = -1;
      }

      service Shop {
        rpc Watch(.shop.Order) returns (stream .shop.Order);
      }
      """;

  static ProtobufSchema parse(String text, SchemaSource.Named... referenced) {
    return (ProtobufSchema)
        Languages.parse(new SchemaSource(SchemaType.PROTOBUF, text, List.of(referenced)));
  }

  static ProtobufSchema proto3(String text) {
    return parse(PROTO3 + text);
  }

  static void assertContains(String expected, String actual) {
    assertTrue(actual.contains(expected), actual);
  }

  private static void assertInvalid(String expected, String text) {
    RegistryException refusal = assertThrows(RegistryException.class, () -> parse(text));
    assertEquals(RegistryException.INVALID_SCHEMA, refusal.code());
    assertContains(expected, refusal.getMessage());
  }

  private static String base64(FileDescriptorProto file) {
    return Base64.getEncoder().encodeToString(file.toByteArray());
  }

  @Test
  void textInAnyLayoutAndItsDescriptorHaveOneCanonicalText() {
    ProtobufSchema schema = parse("\uFEFF" + ORDER.replace("\n", " /* { */\t") + "// }");
    assertEquals(ORDER, schema.canonical());
    assertEquals(ORDER, parse(NodeJsDescriptor.marked(schema.serialized())).canonical());
    assertEquals(ORDER, parse(schema.serialized()).folded());
    assertEquals(ORDER, ProtobufSchema.textOf(schema.file()));
    assertEquals(Optional.of("shop.Order"), schema.name());
  }

  @Test
  void serializedFormHasTheFullNamesAndKindsThatClientsNeed() {
    FieldDescriptorProto state = parse(ORDER).file().toProto().getMessageType(0).getField(4);
    assertEquals(".shop.State", state.getTypeName());
    assertEquals(FieldDescriptorProto.Type.TYPE_ENUM, state.getType());
    assertEquals("state", state.getJsonName());
  }

  @Test
  void googlesOwnFilesCanBeRegisteredAsClientsSendThem() {
    FileDescriptor descriptors = DescriptorProtos.getDescriptor();
    assertEquals(
        ProtobufSchema.textOf(descriptors), parse(base64(descriptors.toProto())).canonical());
  }

  @Test
  void proto2KeepsGroupsDefaultsExtensionsAndOwnOptions() {
    String text =
        """
        syntax = "proto2";

        import "google/protobuf/descriptor.proto";

        message A {
          option (rule) = { a: 8 Item { b: "\\377é" } };
          required int32 a = 1 [default = 16];
          repeated group Item = 2 {
            optional bytes b = 1 [default = "\\377"];
          }
          optional double d = 3 [default = 1.0E10];
          optional string s = 4 [default = "éé"];
          extensions 100 to max;
        }

        extend google.protobuf.MessageOptions {
          optional A rule = 5000;
        }
        """
            .replace("\\377é", "\\377");
    String respelled =
        text.replace("= 16", "= 0x10")
            .replace("1.0E10", "1e+10")
            .replace("éé", "\\303\\251\\u00e9")
            .replace("(rule) = { a: 8 Item", "(rule).a = 010; option (rule) = { Item");
    assertEquals(text, parse(respelled).canonical());
  }

  @Test
  void normalizedTextIgnoresTheOrderOfFieldsButNotOfMessages() {
    String normalized = proto3("message A { int32 a = 1; B b = 2; } message B {}").normalized();
    assertEquals(
        normalized, proto3("message A { .B b = 2; int32 a = 1; } message B {}").normalized());
    assertNotEquals(
        normalized, proto3("message B {} message A { int32 a = 1; B b = 2; }").normalized());
  }

  @Test
  void normalizationFoldsWrittenOutEntries() {
    assertEquals(parse(OrderFile.WITH_MAP).normalized(), parse(OrderFile.FROM_JAVA).normalized());
  }

  @Test
  void typeThatAnotherOneHidesKeepsItsMeaning() {
    assertContains(
        ".B b = 1", proto3("message B {} message A { message B {} .B b = 1; }").canonical());
  }

  @Test
  void importIsAReferenceOrBuiltIn() {
    String text =
        PROTO3
            + "import 'a/b.proto'; import 'google/type/money.proto'; message A { b.B b = 1; google.type.Money m = 2; }";
    var reference =
        new SchemaSource.Named("a/b.proto", proto3("package b; message B {}").serialized());
    assertContains("b.B b = 1", parse(text, reference).canonical());
    assertInvalid("imports \"a/b.proto\", but has no reference", text);
    assertTrue(ProtobufSchema.isBuiltIn("confluent/type/decimal.proto"));
    assertFalse(ProtobufSchema.isBuiltIn("google/api/http.proto"));
  }

  @Test
  void builtInFilesHaveTheirOwnersNumbers() {
    Function<String, FileDescriptor> builtIn =
        name -> BuiltInFiles.find("google/type/" + name + ".proto").orElseThrow();
    assertContains("TimeZone time_zone = 9;", ProtobufSchema.textOf(builtIn.apply("datetime")));
    assertContains("string number = 2;", ProtobufSchema.textOf(builtIn.apply("phone_number")));
    assertContains("DECEMBER = 12;", ProtobufSchema.textOf(builtIn.apply("month")));
  }

  @Test
  void invalidSchemaIsRefusedWithPlaceAndCause() {
    assertInvalid("line 2, column", PROTO3 + "message A { int32 a = ; }");
    assertInvalid("neither .proto text nor", "hello");
    assertInvalid("editions are not supported", "edition = \"2023\"; message A {}");
    assertInvalid(
        "editions are not supported",
        base64(FileDescriptorProto.newBuilder().setSyntax("editions").build()));
    assertInvalid("\"B\" is not defined", PROTO3 + "message A { B b = 1; }");
    assertInvalid("A.a has a reserved number", PROTO3 + "message A { reserved 1; int32 a = 1; }");
    assertInvalid("E must begin with the value 0", PROTO3 + "enum E { A = 1; }");
    assertInvalid("allow_alias", PROTO3 + "enum E { A = 0; B = 0; }");
    assertInvalid("key must be an integer", PROTO3 + "message A { map<float, int32> m = 1; }");
    assertInvalid("the option (x) of A is unknown", PROTO3 + "message A { option (x) = 1; }");
    assertInvalid(
        "a group as an extension",
        "message A { extensions 1; } extend A { optional group G = 1 {} }");
  }

  @Test
  void schemaThatWouldTakeMuchTimeOrMemoryIsRefused() {
    assertInvalid("nesting", "message A {".repeat(50_000));
    assertInvalid("longer than 512", "package " + "a".repeat(513) + ";");
    assertInvalid("longer than 512", ("message " + "A".repeat(200) + " {").repeat(3) + "}}}");
    assertInvalid("1000 reserved ranges", "message A { reserved 1" + ", 2".repeat(1_000) + "; }");
    assertInvalid(
        "its own statement", "message A { extensions 1, 2 [verification = UNVERIFIED]; }");
    assertInvalid("a file twice", "import 'google/protobuf/any.proto';".repeat(2));
    assertInvalid("2000 declarations", "message A {}".repeat(2_001));
  }

  private static String withOption(String value) {
    return proto3(
            """
        package rules;
        import "google/protobuf/any.proto";
        import "google/protobuf/descriptor.proto";
        message Check { string id = 1; repeated Check cel = 2; google.protobuf.Any any = 3; int32 n = 4; }
        extend google.protobuf.FieldOptions { Check check = 5000; }
        message A { string a = 1 [(check) = %s]; map<string, A> b = 2 [deprecated = true]; }
        """
                .formatted(value))
        .canonical();
  }

  @Test
  void optionMayHaveAnySpellingOfTheTextFormat() {
    String usual = withOption("{ n: -1 cel: [{id: '<a/>'}] }");
    assertEquals(usual, withOption("{ n: -1 cel [{id: '<a/>'}] }"));
    assertEquals(usual, withOption("{ n: -1 cel: < id: '<a/>' > }"));
    assertEquals(usual, withOption("{ cel [<id: '<a' '/>'>]; n: -1 }"));
    assertEquals(usual, withOption("{ cel <id: '<a/>'>, n: -1 }"));
    assertEquals(
        withOption("{ any { type_url: 'type.googleapis.com/rules.Check' value: '\\n\\001a' } }"),
        withOption("{ any { [type.googleapis.com/rules.Check]: {id: 'a'} } }"));
  }

  @Test
  void linesMayEndInCarriageReturns() {
    assertEquals(ORDER, parse(ORDER.replace("\n", " // note\r")).canonical());
    assertEquals(ORDER, parse(ORDER.replace("\n", " // note\r\n")).canonical());
  }

  @Test
  void compilersFileNeedsNoReference() {
    assertContains(
        "google.protobuf.compiler.Version v = 1",
        proto3(
                "import 'google/protobuf/compiler/plugin.proto'; message A { google.protobuf.compiler.Version v = 1; }")
            .canonical());
  }
}
