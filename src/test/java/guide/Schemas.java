package guide;

import static io.gofka.client.SchemaCodec.Subjects.RECORD;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Timestamp;
import guide.Shop.Order;
import io.gofka.client.*;
import io.gofka.client.registry.Parcel;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.common.serialization.UUIDDeserializer;
import org.apache.kafka.common.serialization.UUIDSerializer;
import tools.jackson.databind.ObjectMapper;

/** The examples of docs/schemas.md, and those of docs/client.md about codecs. */
@SuppressWarnings("UnusedVariable")
class Schemas {
  static final SchemaRegistry REGISTRY = SchemaRegistry.at("http://localhost:8080/registry");
  static final Topic<String, Parcel> PARCELS =
      Topic.of("parcels", Codec.string(), AvroCodec.of(REGISTRY, Parcel.class));

  static void codecs(Schema readerSchema, String orderSchema) {
    Codec<GenericRecord> asWritten = AvroCodec.generic(REGISTRY);
    Codec<GenericRecord> asMine = AvroCodec.generic(REGISTRY, readerSchema).useLatest();
    Codec<Timestamp> times = ProtobufCodec.of(REGISTRY, Timestamp.getDefaultInstance());
    Codec<DynamicMessage> events = ProtobufCodec.dynamic(REGISTRY).subjects(RECORD);
    Codec<Order> orders = JsonSchemaCodec.of(REGISTRY, Order.class, orderSchema);
  }

  static void secured(String password) {
    SchemaRegistry registry =
        SchemaRegistry.at("https://broker-1:8081,https://broker-2:8081")
            .login("shop", password)
            .trust(Path.of("ca.pem"));
  }

  static void others(ObjectMapper mapper) {
    Codec<Order> orders = Codec.json(Order.class, mapper);
    Codec<UUID> ids = KafkaCodec.of(new UUIDSerializer(), new UUIDDeserializer());
  }
}
