package io.gofka.system.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A single node loses the end of a topic, but not what a share group has acknowledged of it. */
@InLongRuns
class SharePowerFailureIT {
  private static final BrokerSettings NODE =
      ShareQueue.quick(BrokerSettings.named("share-power"))
          .with("gofka.durability", "os")
          .with("offsets.topic.num.partitions", "1");

  @Test
  void recordsThatGetTheOffsetsOfLostOnesAreDelivered() throws Exception {
    try (Broker node = Broker.create(NODE)) {
      node.start();
      try (var queue = new ShareQueue(node.bootstrap()).create(Map.of())) {
        queue.send("kept");
        Path segment = segmentOf(node, queue);
        long onDisk = Files.size(segment);
        queue.send("lost", "lost");
        try (var before = ShareQueue.subscribe(node.bootstrap(), queue.name, ShareQueue.EXPLICIT)) {
          ShareQueue.accept(before, 3);
        }
        queue.awaitStartOffset(3);

        node.kill();
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
          file.truncate(onDisk);
        }
        node.start();
        queue.send("a", "b", "c");

        var after = queue.member(ShareQueue.EXPLICIT);
        assertEquals(List.of("a#1", "b#1", "c#1"), ShareQueue.deliveries(ShareQueue.next(after)));
      }
    }
  }

  private static Path segmentOf(Broker node, ShareQueue queue) throws IOException {
    Path wanted = Path.of(queue.partition().toString(), "0".repeat(20) + ".log");
    try (var paths = Files.walk(node.dataDir())) {
      return paths.filter(path -> path.endsWith(wanted)).findFirst().orElseThrow();
    }
  }
}
