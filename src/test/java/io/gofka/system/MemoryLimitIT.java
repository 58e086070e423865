package io.gofka.system;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A node in a small container on a large machine. The container's files are made up. */
@EnabledOnOs(OS.LINUX)
@DisabledIf("io.gofka.system.process.Broker#testsApacheKafka")
class MemoryLimitIT {
  private static final int MB = 1 << 20;
  private static final int PARTITIONS = 64;

  @Test
  void threadsAndBuffersFollowTheLimitAndNotTheProcessors() throws Exception {
    Path root = TestFolders.create("memory-limit");
    write(root.resolve("proc/self/cgroup"), "0::/\n");
    write(root.resolve("sys/fs/cgroup/memory.max"), 384 * MB + "\n");
    int port = Ports.free();
    String bootstrap = "127.0.0.1:" + port;
    var environment =
        Map.of(
            "SERVER_CONTAINER_ROOT",
            root.toString(),
            "SERVER_DATA_DIR",
            root.resolve("data").toString(),
            "HTTP_PORT",
            "-1",
            "KAFKA_LISTENERS",
            "PLAINTEXT://" + bootstrap);
    var options = List.of("-XX:ActiveProcessorCount=64", "-jar", GofkaProcess.jar().toString());
    try (var node = ForkedProcess.start(Java.command("240m", options), environment, null)) {
      Await.until(
          "the node is ready", KafkaClients.LIMIT, () -> node.out().contains(" is ready for "));
      assertThrows(
          IOException.class, () -> sendRequestOf(90 * MB, port), "only 48 MB are left for buffers");

      try (Admin admin = KafkaClients.admin(bootstrap);
          var producer = KafkaClients.producer(bootstrap, Map.of())) {
        KafkaClients.createTopic(admin, "orders", PARTITIONS, Map.of("gofka.durability", "fsync"));
        for (int partition = 0; partition < PARTITIONS; partition++) {
          KafkaClients.send(
              producer, new TopicPartition("orders", partition), List.of("two books"));
        }
      }
      try (var threads = Files.list(Path.of("/proc/" + node.pid() + "/task"))) {
        long count = threads.count();
        assertTrue(count < 100, count + " threads");
      }
    }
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
