package io.gofka.cli.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@InCi
class EditedJsonTest {
  private static final String SCHEMA =
      """
      {"type": "record", "name": "Order", "fields": [{"name": "status", "type": "string"}]}""";

  /** As consume prints it. */
  private static final String LINE =
      """
      {"value":"AAAAAAEMZmFpbGVk","valueFormat":"base64","valueSchema":{"id":1},"valueJson":{"status":"failed"}}""";

  @RegisterExtension final TestNode node = TestNode.inMemory().with("http.port", 0);
  @TempDir Path folder;

  private CommandLineCalls gofka(int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    String all = line + " --timeout 600 -b " + node.address();
    assertEquals(exitCode, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
    return calls;
  }

  private Path file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  @Test
  void editedRecordIsNeverSentWithoutItsEdit() throws IOException {
    gofka(0, "topics create copy -p 1");
    gofka(0, "schemas register orders-value " + file("order.avsc", SCHEMA));
    Path edited = file("edited", LINE.replace("failed", "paid"));

    String refusal = gofka(1, "produce copy --json " + edited).err.toString();
    assertTrue(refusal.contains("add --value-schema to send valueJson"), refusal);
    assertEquals("", gofka(0, "produce copy --json " + file("same", LINE)).err.toString());

    var copy = new TopicPartition("copy", 0);
    try (var consumer = node.consumer(Map.of())) {
      assertEquals(Map.of(copy, 1L), consumer.endOffsets(List.of(copy)));
    }
  }
}
