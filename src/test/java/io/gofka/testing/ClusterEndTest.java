package io.gofka.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.gofka.support.Alone;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing is left of a cluster, however it ends. */
@InCi
@Alone
class ClusterEndTest {

  /** What libraries keep for the whole process is there from now on. */
  @BeforeAll
  static void useAllOnce() {
    GofkaCluster.builder().nodes(2).topics("orders").start().close();
    ClusterEndTest.class.getClassLoader().getResource("nowhere"); // Opens all jars.
  }

  @Test
  void nothingIsLeftOfAClosedCluster() {
    leavesNothing(
        () -> {
          try (GofkaCluster cluster = GofkaCluster.builder().nodes(2).topics("orders").start()) {
            cluster.send("orders", "a", "1");
            cluster.kill(1);
          }
        });
  }

  @Test
  void nothingIsLeftOfAStartThatFails(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("file"));
    leavesNothing(
        () -> {
          IllegalStateException failure =
              assertThrows(
                  IllegalStateException.class,
                  () -> GofkaCluster.builder().nodes(2).folder(file).start());
          assertTrue(failure.getMessage().contains(file.toString()), failure::getMessage);
        });
  }

  @Test
  void nothingIsLeftOfATestThatIsInterrupted() {
    leavesNothing(
        () -> {
          Thread.currentThread().interrupt();
          assertThrows(IllegalStateException.class, () -> GofkaCluster.builder().nodes(2).start());
          assertTrue(Thread.interrupted());

          GofkaCluster cluster = GofkaCluster.start("orders");
          Thread.currentThread().interrupt();
          assertThrows(IllegalStateException.class, () -> cluster.awaitRecords("orders", 1));
          cluster.close();
          assertTrue(Thread.interrupted());
        });
  }

  @Test
  void programCanEndWithoutClosingTheCluster() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (GofkaCluster cluster = GofkaCluster.builder().nodes(2).topics("orders").start()) {
      cluster.send("orders", "a", "1");
      // Netty has one for all its users, which ends by itself.
      Await.until("only daemons are left", () -> areDaemons(before));
    }
  }

  @Test
  void killedClusterIsClosedAtOnce() throws InterruptedException {
    GofkaCluster cluster = GofkaCluster.start("orders");
    cluster.kill(1);
    Thread sender = new Thread(() -> cluster.send("orders", "a", "nobody takes it"));
    sender.setUncaughtExceptionHandler((thread, interrupted) -> {});
    sender.start();
    Await.until("it waits", () -> sender.getState() == Thread.State.TIMED_WAITING);
    sender.interrupt();
    sender.join();
    long start = System.nanoTime();
    cluster.close();
    Hang.assertWithin(Duration.ofSeconds(20), start, "closing");
    assertThrows(IllegalStateException.class, () -> cluster.restart(1));
  }

  @Test
  void folderKeepsTheRecords(@TempDir Path folder) {
    try (GofkaCluster cluster = GofkaCluster.builder().folder(folder).topics("orders").start()) {
      cluster.send("orders", "a", "1");
    }
    try (GofkaCluster cluster = GofkaCluster.builder().folder(folder).start()) {
      assertEquals("[orders-0@0 a: 1]", cluster.records("orders").toString());
    }
  }

  @Test
  void folderIsRefusedWhenNodesOfItWouldBeMissing(@TempDir Path folder) {
    GofkaCluster.builder().folder(folder).start().close();
    GofkaCluster.Builder more = GofkaCluster.builder().folder(folder).nodes(2);
    assertEquals(
        folder
            + " has the data of a cluster with nodes(1). Start it with as many, or choose another folder",
        assertThrows(IllegalStateException.class, more::start).getMessage());
  }

  @Test
  void killedNodesAreNamedWhenNothingHappens() {
    try (GofkaCluster cluster = GofkaCluster.start("orders")) {
      cluster.kill(1);
      String missing =
          assertThrows(
                  AssertionError.class,
                  () -> cluster.awaitRecords("orders", 1, Duration.ofMillis(100)))
              .getMessage();
      assertTrue(missing.contains("all nodes are killed"), missing);
      assertEquals(
          "All nodes are killed. Restart them first",
          assertThrows(IllegalStateException.class, cluster::awaitReplicated).getMessage());
    }
  }

  private static void leavesNothing(Runnable use) {
    Set<String> threadsBefore = threads();
    long handlesBefore = handles();
    use.run();
    Await.until(
        () -> "no new threads are left: " + newSince(threadsBefore),
        () -> newSince(threadsBefore).isEmpty());
    Await.until(
        () -> handles() + " files and connections are open, before it were " + handlesBefore,
        () -> handles() <= handlesBefore);
  }

  private static boolean areDaemons(Set<Thread> before) {
    return Thread.getAllStackTraces().keySet().stream()
        .allMatch(thread -> thread.isDaemon() || before.contains(thread));
  }

  private static Set<String> newSince(Set<String> before) {
    Set<String> now = threads();
    now.removeAll(before);
    return now;
  }

  /** With their numbers, since names come again. */
  private static Set<String> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(thread -> thread.getName() + " #" + thread.threadId())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Files, folders, connections and ports. */
  private static long handles() {
    return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getOpenFileDescriptorCount();
  }
}
