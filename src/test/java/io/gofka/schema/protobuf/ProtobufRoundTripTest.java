package io.gofka.schema.protobuf;

import static io.gofka.schema.protobuf.ProtobufSchemaTest.parse;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.gofka.support.Seeds;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Random files and messages, which protobuf-java writes and reads. */
class ProtobufRoundTripTest {
  private static final Seeds SEEDS = Seeds.of(30, 150, 4).sharedBy(2);

  private interface Check {
    void run(ProtobufSchema schema, Message message) throws IOException;
  }

  @Test
  void jsonGivesTheSameBytesAgain() throws Exception {
    forRandomMessages(
        true,
        (schema, message) -> {
          byte[] payload = payload(message);
          byte[] json = schema.toJson(payload, 0);
          Optional<String> name = schema.messageIn(payload, 0);

          assertEquals(Optional.of(message.getDescriptorForType().getFullName()), name);
          assertArrayEquals(payload, schema.fromJson(json, name), () -> new String(json, UTF_8));
        });
  }

  @Test
  void googlesLibraryReadsOurJsonAndWeReadItsJson() throws Exception {
    forRandomMessages(
        false,
        (schema, message) -> {
          Descriptor type = message.getDescriptorForType();
          var types = JsonFormat.TypeRegistry.newBuilder().add(type).build();
          var printer = JsonFormat.printer().usingTypeRegistry(types);
          String theirs = printer.print(DynamicMessage.parseFrom(type, message.toByteString()));
          Message.Builder read = DynamicMessage.newBuilder(type);
          JsonFormat.parser()
              .usingTypeRegistry(types)
              .merge(new String(schema.toJson(payload(message), 0), UTF_8), read);

          assertEquals(theirs, printer.print(read));
          assertArrayEquals(
              payload(message),
              schema.fromJson(theirs.getBytes(UTF_8), Optional.of(type.getFullName())),
              theirs);
        });
  }

  private static void forRandomMessages(boolean anything, Check check) throws Exception {
    for (long seed : SEEDS) {
      Random random = new Random(seed);
      FileDescriptor file = new RandomFile(random).draw();
      ProtobufSchema schema =
          parse(
              parse(Base64.getEncoder().encodeToString(file.toProto().toByteArray())).canonical());
      List<Descriptor> types = Symbols.messages(file).stream().filter(Symbols::isDeclared).toList();
      RandomMessages messages = new RandomMessages(random, types, anything);
      for (Descriptor type : types) {
        for (int i = 0; i < 3; i++) {
          check.run(schema, messages.draw(type, 0));
        }
      }
    }
  }

  /** With the indexes of the descriptor, as Confluent's client for Python writes them. */
  private static byte[] payload(Message message) throws IOException {
    Deque<Integer> numbers = new ArrayDeque<>();
    for (Descriptor type = message.getDescriptorForType();
        type != null;
        type = type.getContainingType()) {
      numbers.addFirst(type.getIndex());
    }
    if (!List.copyOf(numbers).equals(List.of(0))) {
      numbers.addFirst(numbers.size());
    }
    ByteString.Output bytes = ByteString.newOutput();
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    for (int number : numbers) {
      out.writeSInt32NoTag(number);
    }
    message.writeTo(out);
    out.flush();
    return bytes.toByteString().toByteArray();
  }
}
