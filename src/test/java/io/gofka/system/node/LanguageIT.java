package io.gofka.system.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** What a node stores doesn't depend on the language of the machine on which it was written. */
@Needs(Need.GOFKA_AS_BROKER)
@InLongRuns
class LanguageIT {

  /** Four that have digits of their own, and one whose small i has another capital. */
  private static final List<List<String>> LANGUAGES =
      List.of(
          List.of("-Duser.language=fa", "-Duser.country=IR"),
          List.of("-Duser.language=ar", "-Duser.country=EG"),
          List.of("-Duser.language=hi", "-Duser.country=IN", "-Duser.extensions=u-nu-deva"),
          List.of("-Duser.language=th", "-Duser.country=TH", "-Duser.extensions=u-nu-thai"),
          List.of("-Duser.language=tr", "-Duser.country=TR"));

  private static final TopicPartition WRITTEN = new TopicPartition("written", 0);

  private final Path folder = TestFolders.create("language");
  private final Path metadata = folder.resolve("data/metadata");
  private final int port = Ports.free();
  private final List<String> written = new ArrayList<>();

  /** A start with all that was written before, one more record, and a clean stop. */
  private void run(List<String> options) throws Exception {
    Path config = folder.resolve("node.yaml");
    Files.writeString(
        config,
        "server.data_dir: \"%s\"\nhttp.port: 0\nkafka.listeners: \"PLAINTEXT://%s\"\n"
            .formatted(folder.resolve("data"), bootstrap()));
    List<String> command =
        GofkaProcess.shortLived("128m", options, "server", "--config", config.toString());
    try (var node = ForkedProcess.start(command, Map.of(), null)) {
      Await.until(
          () -> options + ": the node is ready: " + node.out() + node.err(),
          () -> node.out().contains(bootstrap()) || !node.isAlive());
      String value = "with " + options;
      KafkaClients.send(bootstrap(), WRITTEN, List.of(value));
      written.add(value);
      assertEquals(
          written,
          KafkaClients.valuesOf(KafkaClients.readAll(bootstrap(), WRITTEN, written.size())),
          () -> options + ": " + node.out());
      node.terminate();
      assertEquals(143, node.await(LIMIT).exitCode(), node::out);
    }
  }

  private String bootstrap() {
    return "127.0.0.1:" + port;
  }

  @Test
  void nodeGoesOnInAnyLanguage() throws Exception {
    for (List<String> language : LANGUAGES) {
      run(language);
    }
    run(List.of());
  }

  /** Builds before 0.1.0 named the file so in Persian, and did not start again. */
  @Test
  void metadataLogWithPersianDigitsIsOpenedInEveryCharset() throws Exception {
    run(List.of());
    Path usual = metadata.resolve("00000000000000000000.entries");
    // The shell writes the bytes of UTF-8 even where Java can't name such a file.
    String persian = "$(printf '" + "\\333\\260".repeat(20) + "').entries";
    var renamed =
        ForkedProcess.run(
            List.of(
                "sh", "-c", "cd \"$1\" && mv \"$2\" " + persian, "sh", "" + metadata, "" + usual),
            LIMIT);
    assertEquals(0, renamed.exitCode(), renamed::all);
    assertFalse(Files.exists(usual));
    run(List.of("-Dsun.jnu.encoding=ANSI_X3.4-1968"));
    try (Stream<Path> files = Files.list(metadata)) {
      assertEquals(
          List.of(usual), files.filter(file -> file.toString().endsWith(".entries")).toList());
    }
  }
}
