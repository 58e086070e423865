package io.gofka.system.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * A node in a small container on a large machine. The container's files are made up, so the node
 * has three log shards on every machine.
 */
@Needs({Need.LINUX, Need.GOFKA_AS_BROKER})
@InLongRuns
class MemoryLimitIT {
  private static final int MB = 1 << 20;
  private static final int PARTITIONS = 64;

  /**
   * About 7 % above what a start needs. Each further class costs every start time and memory, so a
   * feature should load its classes when it is used.
   */
  private static final int MAX_CLASSES_AT_START = 3_200;

  /** Three above what a start needs. */
  private static final int MAX_THREADS_AT_START = 31;

  /** Which of its own classes the JDK loads depends on its version. */
  private static final Pattern CLASS_OF_JDK = Pattern.compile("(java|javax|jdk|sun|com\\.sun)\\.");

  /** The JVM adds threads for collecting and compiling as it needs them. */
  private static final Pattern THREAD_ON_DEMAND = Pattern.compile("GC Thread|G1 |C[12] Compiler");

  private static ForkedProcess node;
  private static int port;
  private static List<String> classesAtStart;
  private static List<String> threadsAtStart;

  @BeforeAll
  static void startNode() throws IOException {
    Path root = TestFolders.create("memory-limit");
    write(root.resolve("proc/self/cgroup"), "0::/\n");
    write(root.resolve("sys/fs/cgroup/memory.max"), 384 * MB + "\n");
    port = Ports.free();
    var environment =
        Map.of(
            "SERVER_CONTAINER_ROOT",
            root.toString(),
            "SERVER_DATA_DIR",
            root.resolve("data").toString(),
            "HTTP_PORT",
            "" + Ports.free(),
            "KAFKA_LISTENERS",
            "PLAINTEXT://127.0.0.1:" + port);
    Path loaded = root.resolve("loaded");
    var options =
        List.of(
            "-XX:ActiveProcessorCount=64",
            "-Xlog:class+load:file=" + loaded + ":none",
            "-jar",
            GofkaProcess.jar().toString());
    node = ForkedProcess.start(Java.command("240m", options), environment, null);
    Await.until("the node is ready", () -> node.out().contains(" is ready for "));
    classesAtStart = Files.readAllLines(loaded);
    threadsAtStart = threads();
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @Test
  void startLoadsFewClasses() {
    long count = classesAtStart.stream().filter(c -> !CLASS_OF_JDK.matcher(c).lookingAt()).count();
    assertTrue(count > 0 && count <= MAX_CLASSES_AT_START, count + " classes beside the JDK's");
  }

  @Test
  void startWithoutMirrorsLoadsNoClassOfTheClient() {
    assertEquals(
        List.of(), classesAtStart.stream().filter(c -> c.startsWith("io.gofka.client.")).toList());
  }

  @Test
  void startMakesFewThreads() {
    List<String> steady =
        threadsAtStart.stream().filter(t -> !THREAD_ON_DEMAND.matcher(t).lookingAt()).toList();
    assertTrue(steady.size() <= MAX_THREADS_AT_START, steady.size() + " threads: " + steady);
  }

  @Test
  void threadsAndBuffersFollowTheLimitAndNotTheProcessors() throws Exception {
    assertThrows(
        IOException.class, () -> sendRequestOf(90 * MB, port), "only 48 MB are left for buffers");

    String bootstrap = "127.0.0.1:" + port;
    try (Admin admin = KafkaClients.admin(bootstrap);
        var producer = KafkaClients.producer(bootstrap, Map.of())) {
      KafkaClients.createTopic(admin, "orders", PARTITIONS, Map.of("gofka.durability", "fsync"));
      for (int partition = 0; partition < PARTITIONS; partition++) {
        KafkaClients.send(producer, new TopicPartition("orders", partition), List.of("two books"));
      }
    }
    int count = threads().size();
    assertTrue(count < 100, count + " threads");
  }

  private static List<String> threads() throws IOException {
    List<String> names = new ArrayList<>();
    try (var threads = Files.list(Path.of("/proc/" + node.pid() + "/task"))) {
      for (Path thread : threads.toList()) {
        try {
          names.add(Files.readString(thread.resolve("comm")).strip());
        } catch (IOException ended) {
          // It doesn't count.
        }
      }
    }
    return names;
  }

  private static void sendRequestOf(int bytes, int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      out.writeInt(bytes);
      out.write(new byte[bytes]);
    }
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
