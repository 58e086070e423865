package io.gofka.schema.protobuf;

import static io.gofka.schema.protobuf.ProtobufSchemaTest.assertContains;
import static io.gofka.schema.protobuf.ProtobufSchemaTest.parse;
import static io.gofka.schema.protobuf.ProtobufSchemaTest.proto3;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ProtobufJsonTest {
  private static final ProtobufSchema SCHEMA =
      proto3(
          """
          package p;
          import "google/protobuf/any.proto";
          import "google/protobuf/duration.proto";
          import "google/protobuf/field_mask.proto";
          import "google/protobuf/struct.proto";
          import "google/protobuf/timestamp.proto";
          import "google/protobuf/wrappers.proto";
          message All {
            uint32 small_number = 1; uint64 big = 2; float f = 3; bytes raw = 4; Color color = 5;
            map<int32, Node> nodes = 6; repeated sint64 list = 7;
            oneof choice { string a = 8; bool b = 9; }
            google.protobuf.Timestamp at = 10; google.protobuf.Duration took = 11;
            google.protobuf.Struct free = 12; google.protobuf.Int32Value count = 13;
            repeated google.protobuf.Any any = 14; google.protobuf.FieldMask mask = 15;
            message Inner {}
          }
          message Node { Node next = 1; repeated Node more = 2; string name = 3; }
          enum Color { RED = 0; BLUE = 1; }
          """);

  private static byte[] payload(ProtobufSchema schema, String json, String... message) {
    return schema.fromJson(json.replace('\'', '"').getBytes(UTF_8), Stream.of(message).findFirst());
  }

  private static String json(ProtobufSchema schema, byte[] payload) {
    return new String(schema.toJson(payload, 0), UTF_8).replace('"', '\'');
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }

  private static void assertRefused(String expected, Executable conversion) {
    assertContains(expected, assertThrows(IllegalArgumentException.class, conversion).getMessage());
  }

  @Test
  void everyKindOfValueMeansWhatItDoesInGooglesLibrary() throws IOException {
    String json =
        "{'small_number':4294967295,'big':'18446744073709551615','f':'NaN','raw':'/+8=','color':7,"
            + "'nodes':{'-1':{'more':[],'name':'é'}},'list':['-1','2'],'b':false,"
            + "'at':'1969-12-31T23:59:59.500Z','took':'-0.500s','free':{'k':[null,1.5,{'x':true},'s']},'count':0,"
            + "'any':[{'@type':'t/p.Node','more':[],'name':'n'},{'@type':'t/google.protobuf.Duration','value':'1s'}],"
            + "'mask':'aB.c,d'}";
    Descriptor all = SCHEMA.file().getMessageTypes().get(0);
    Message.Builder expected = DynamicMessage.newBuilder(all);
    JsonFormat.parser()
        .usingTypeRegistry(JsonFormat.TypeRegistry.newBuilder().add(all).build())
        .merge(json.replace('\'', '"'), expected);

    byte[] payload = payload(SCHEMA, json);

    assertEquals(expected.build().toByteString(), ByteString.copyFrom(payload).substring(1));
    assertEquals(json, json(SCHEMA, payload));
  }

  @Test
  void defaultsAreShownAndPeoplesSpellingsAreTaken() {
    assertEquals(
        "{'small_number':100,'big':'5','f':0.0,'raw':'','color':'RED','nodes':{},'list':[],'at':'2030-01-01T00:00:00Z',"
            + "'any':[{'@type':'t/p.Node','more':[],'name':'n'}]}",
        json(
            SCHEMA,
            payload(
                SCHEMA,
                "{'smallNumber':'1e2','big':5,'a':null,'at':'2030-01-01T01:00:00+01:00','any':[{'name':'n','@type':'t/p.Node'}]}")));
  }

  @Test
  void whatTheSchemaDoesNotKnowIsShownAndCanBeSentAgain() {
    byte[] payload = hex("02023807");
    assertEquals("{'more':[],'name':'','@unknown':'OAc='}", json(SCHEMA, payload));
    assertArrayEquals(payload, payload(SCHEMA, json(SCHEMA, payload), "Node"));
    String any = "'any':[{'@type':'t/Other','@unknown':'OAc='}]";
    assertContains(any, json(SCHEMA, payload(SCHEMA, "{" + any + "}")));
  }

  @Test
  void proto2HasGroupsExtensionsAndRequiredFields() {
    ProtobufSchema schema =
        parse(
            "message A { required int32 a = 1; optional group G = 2 { optional bool b = 1; } extensions 9; } extend A { optional string x = 9; }");
    String json = "{'a':0,'g':{'b':true},'[x]':'y'}";
    assertEquals(json, json(schema, payload(schema, json)));
    assertRefused("Field \"a\": it is required", () -> payload(schema, "{}"));
    assertRefused("missing required fields: a", () -> json(schema, hex("00")));
  }

  @Test
  void errorNamesTheField() {
    assertRefused(
        "Field \"nodes.1.more[0].name\": expected a string, but found 5",
        () -> payload(SCHEMA, "{'nodes':{'1':{'more':[{'name':5}]}}}"));
    assertRefused(
        "Field \"colour\": p.All has no such field", () -> payload(SCHEMA, "{'colour':1}"));
    assertRefused("one of RED, BLUE", () -> payload(SCHEMA, "{'color':'GREEN'}"));
    assertRefused("from 0 to 4294967295", () -> payload(SCHEMA, "{'small_number':-1}"));
    assertRefused("whole number", () -> payload(SCHEMA, "{'big':1.5}"));
    assertRefused("smaller number", () -> payload(SCHEMA, "{'f':1e39}"));
    assertRefused("the oneof choice", () -> payload(SCHEMA, "{'a':'','b':true}"));
    assertRefused("more text follows", () -> payload(SCHEMA, "{} {}"));
    assertRefused("It has p.All, p.Node, p.All.Inner", () -> payload(SCHEMA, "{}", "Nope"));
  }

  @Test
  void indexesNameTheMessageAsEachClientWritesThem() {
    assertArrayEquals(hex("00"), payload(SCHEMA, "{}"));
    assertArrayEquals(hex("0202"), payload(SCHEMA, "{}", "p.Node"));
    assertArrayEquals(hex("040000"), payload(SCHEMA, "{}", "All.Inner"));
    Map.of("0200", "All", "040002", "Inner", "040000", "Inner", "0101", "Node", "020001", "Inner")
        .forEach(
            (bytes, name) ->
                assertEquals(name, SCHEMA.indexes().read(hex(bytes), 0).type().getName(), bytes));
    assertRefused("indexes [5]", () -> json(SCHEMA, hex("020a")));
    assertRefused("doesn't begin with the indexes", () -> json(SCHEMA, hex("")));
  }

  @Test
  void recordThatWouldTakeMuchStackOrMemoryIsRefused() {
    assertRefused("nested deeper", () -> payload(SCHEMA, "{'next':".repeat(5_000), "Node"));
    assertRefused("nested deeper", () -> json(SCHEMA, hex("0202" + "3b".repeat(5_000))));
    assertRefused("too many values", () -> json(SCHEMA, hex("0202" + "1200".repeat(400_000))));
    assertRefused(
        "too many values", () -> payload(SCHEMA, "{'more':[" + "{},".repeat(400_000), "Node"));
    assertRefused("too many values", () -> json(SCHEMA, hex("0202" + "0a023801".repeat(5_000))));
    assertRefused("can't be shown as p.Node", () -> json(SCHEMA, hex("02021affffffff07")));
    ProtobufSchema wide =
        proto3("message A { repeated A a = 1; bool " + "b".repeat(500) + " = 2; }");
    assertRefused("MiB as JSON", () -> json(wide, hex("00" + "0a00".repeat(70_000))));
  }

  @Test
  void stringOfProto2ThatIsNoUtf8IsNotShownAsOtherText() {
    assertRefused(
        "A.name is not UTF-8",
        () -> json(parse("message A { optional string name = 1; }"), hex("000a01e9")));
  }

  @Test
  void wellKnownMessageThatItsFormCannotHoldIsShownAsBytes() {
    // The mask "aB", which would come back as "a_b".
    assertContains("'mask':{'@bytes':'CgJhQg=='}", json(SCHEMA, hex("007a040a026142")));
  }

  @Test
  void anyWhoseContentIsNotItsTypeIsShownAsBytes() {
    // The type is x/p.Node, and the content is the byte ff.
    byte[] record = hex("00720d0a08782f702e4e6f64651201ff");
    String shown = json(SCHEMA, record);

    assertContains("'any':[{'@bytes':'Cgh4L3AuTm9kZRIB/w=='}]", shown);
    assertEquals(shown, json(SCHEMA, payload(SCHEMA, shown)));
  }
}
