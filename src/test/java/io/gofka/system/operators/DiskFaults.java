package io.gofka.system.operators;

import io.gofka.system.operators.Step.Fault;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Loses, rolls back and swaps the files of nodes that are down. */
final class DiskFaults {
  private final Map<Broker, Path> snapshots = new HashMap<>();

  /** Copies the disk of a running node at one instant. */
  void snapshot(Broker node) {
    Path snapshot = node.dataDir().resolveSibling("snapshot");
    node.pause();
    try {
      // A system call that has begun before the pause may still rename a file.
      Await.until(
          "a copy of " + node.dataDir(),
          () -> {
            Site.replace(snapshot, node.dataDir());
            return true;
          });
    } finally {
      node.resume();
    }
    snapshots.put(node, snapshot);
  }

  boolean hasSnapshot(Broker node) {
    return snapshots.containsKey(node);
  }

  void discardSnapshots() {
    snapshots.values().forEach(TestFolders::delete);
    snapshots.clear();
  }

  /**
   * @param nodes two for a swap, and otherwise one
   */
  void apply(Fault fault, List<Broker> nodes, TopicModel topic) throws IOException {
    Broker node = nodes.get(0);
    for (String part : parts(fault, topic)) {
      Path path = node.dataDir().resolve(part);
      if (fault.swaps()) {
        swap(path, nodes.get(1).dataDir().resolve(part), node.dataDir().resolveSibling("swapped"));
      } else if (fault.rollsBack() && Files.exists(snapshots.get(node).resolve(part))) {
        Site.replace(path, snapshots.get(node).resolve(part));
      } else {
        TestFolders.delete(path);
      }
    }
    if (fault.part == Step.DiskPart.LOG_DIRECTORY) {
      // A node waits for its former log directory until the operator gives that directory up.
      for (Broker each : nodes) {
        Files.delete(each.dataDir().resolve("log-directories"));
      }
    }
  }

  /** Paths below the data directory. */
  private static List<String> parts(Fault fault, TopicModel topic) {
    return switch (fault.part) {
      case EVERYTHING -> List.of("");
      case LOG_DIRECTORY -> List.of("logs");
      case TOPIC_FOLDERS -> topic.partitions().keySet().stream().map(it -> "logs/" + it).toList();
    };
  }

  private static void swap(Path first, Path second, Path spare) throws IOException {
    moveIfExists(first, spare);
    moveIfExists(second, first);
    moveIfExists(spare, second);
  }

  private static void moveIfExists(Path from, Path to) throws IOException {
    if (Files.exists(from)) {
      Files.move(from, to);
    }
  }
}
