package io.gofka.system.backup;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.backup.format.PointName;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.FileStorage;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code gofka backup} in a folder on a disk that is full to the last block. */
@InLongRuns
class FullBackupDiskIT {
  private static final long DAY_MS = 86_400_000;

  @RegisterExtension final TestNode node = new TestNode();
  @TempDir Path folder;

  @Test
  void oldPointsGoAndRoundsGoOnAndATopicCanBeForgotten() throws Exception {
    get(node.admin().createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all());
    try (var disk = SmallDisk.mount(folder.resolve("disk"), 4 << 20)) {
      Path safe = disk.root().resolve("safe");
      for (int day = 0; day < 10; day++) {
        replaceTheRecords();
        List<String> round = List.of("backup", "run", "" + safe, cluster(), "--keep=30d");
        assertEquals(0, new CommandLineCalls().run(round));
        letADayPass(safe);
      }
      fill(disk.root().resolve("first"));
      replaceTheRecords();
      String failure = jar(1, "run", safe, cluster());
      assertEquals(10, new Backup(new FileStorage(safe)).names().size(), failure);

      String round = jar(0, "run", safe, cluster(), "--keep=2d");
      assertTrue(round.contains("complete point") && round.contains("Deleted 4 old points"), round);
      assertTrue(failure.contains("--keep"), failure);
      jar(0, "verify", safe);

      fill(disk.root().resolve("second"));
      assertTrue(jar(0, "forget", safe, "--before=60h", "--yes").contains("Deleted 4 points"));
      fill(disk.root().resolve("third"));
      jar(0, "forget", safe, "--topic=orders", "--force", "--yes");
      assertEquals(List.of(), files(safe.resolve("topics")));
    }
  }

  private String cluster() {
    return "--bootstrap=" + node.address();
  }

  private void replaceTheRecords() throws Exception {
    var record = new ProducerRecord<String, String>("orders", "x".repeat(200_000));
    var older = RecordsToDelete.beforeOffset(node.producer(Map.of()).send(record).get().offset());
    get(node.admin().deleteRecords(Map.of(new TopicPartition("orders", 0), older)).all());
  }

  private static void letADayPass(Path safe) throws IOException {
    var backup = new Backup(new FileStorage(safe));
    for (PointName name : List.copyOf(backup.names())) {
      var earlier = new PointName(0, name.timestampMs() - DAY_MS, name.id(), true);
      backup.write(earlier, backup.read(name));
      Files.setLastModifiedTime(
          safe.resolve(earlier.key()), Files.getLastModifiedTime(safe.resolve(name.key())));
      Files.delete(safe.resolve(name.key()));
    }
    for (Path file : files(safe)) {
      long modifiedMs = Files.getLastModifiedTime(file).toMillis();
      Files.setLastModifiedTime(file, FileTime.fromMillis(modifiedMs - DAY_MS));
    }
  }

  private static List<Path> files(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static void fill(Path file) {
    assertThrows(IOException.class, () -> Files.write(file, new byte[8 << 20]));
  }

  @CanIgnoreReturnValue
  private static String jar(int exitCode, String verb, Path safe, String... options) {
    String[] arguments =
        Stream.concat(Stream.of("backup", verb, safe.toString()), Stream.of(options))
            .toArray(String[]::new);
    var result =
        ForkedProcess.run(GofkaProcess.shortLived("256m", List.of(), arguments), Hang.LIMIT);
    assertEquals(exitCode, result.exitCode(), result::all);
    return result.all();
  }
}
