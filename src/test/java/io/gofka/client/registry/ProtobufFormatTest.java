package io.gofka.client.registry;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.SchemaType;
import io.gofka.schema.language.SchemaSource;
import io.gofka.schema.protobuf.OrderFile;
import io.gofka.schema.protobuf.ProtobufSchema;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProtobufFormatTest {
  @Test
  void keyKeepsItsBytesUnderASchemaThatTheEarlierReleaseStored() {
    var stored =
        new ProtobufSchema(new SchemaSource(SchemaType.PROTOBUF, OrderFile.WITH_MAP, List.of()));
    var paid = OrderFile.descriptor().getMessageTypes().get(0).findNestedTypeByName("Paid");

    assertArrayEquals(
        new byte[] {4, 0, 2},
        ProtobufFormat.dynamic().writer(paid, stored, true).apply(new byte[0]));
  }

  @Test
  void topLevelMessageAlsoLooksUpTheFormThatJavasSerializerRegisters() {
    SchemaText text =
        ProtobufFormat.dynamic().text(OrderFile.descriptor().getMessageTypes().get(0));

    assertTrue(text.text().contains("map<"));
    assertTrue(text.alternative().orElseThrow().contains("message TagsEntry"));
  }
}
