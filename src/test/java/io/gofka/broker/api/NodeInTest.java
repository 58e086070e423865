package io.gofka.broker.api;

import static io.gofka.support.Hang.await;

import io.gofka.node.GofkaNode;
import io.gofka.node.config.NodeConfigReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;

/** One node in the test's process, with its metrics and an admin client of Kafka's. */
public final class NodeInTest {
  private final int port;
  private final int httpPort;
  private final GofkaNode node;
  private final Admin admin;

  /**
   * @param setting one line of the section {@code kafka}
   */
  public NodeInTest(Path folder, String setting) throws Exception {
    try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = one.getLocalPort();
      httpPort = other.getLocalPort();
    }
    Path file = folder.resolve("node.yaml");
    Files.writeString(
        file,
        """
        server:
          data_dir: %s
        http:
          port: %d
        kafka:
          listeners: PLAINTEXT://127.0.0.1:%d
          %s
        """
            .formatted(folder.resolve("data"), httpPort, port, setting));
    node = await(GofkaNode.start(NodeConfigReader.read(Optional.of(file), Map.of())));
    admin = Admin.create(client("admin"));
  }

  public int port() {
    return port;
  }

  public Admin admin() {
    return admin;
  }

  /** The settings of a client with this id. */
  public Map<String, Object> client(String id) {
    return Map.of("bootstrap.servers", "127.0.0.1:" + port, "client.id", id);
  }

  /** The value of the first sample in /metrics that begins with this text. */
  public Optional<Double> metric(String beginning) {
    URI metrics = URI.create("http://127.0.0.1:" + httpPort + "/metrics");
    try (InputStream text = metrics.toURL().openStream()) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(beginning))
          .findFirst()
          .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Waits for a condition, for two minutes at most. */
  public static void until(BooleanSupplier condition) {
    long deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadlineNanos > 0) {
        throw new AssertionError("the condition was not met in time");
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }

  public void stop() throws Exception {
    admin.close();
    await(node.stop());
  }
}
