package io.gofka.log.tier;

import static io.gofka.log.tier.DeletedFolders.RETRY_MS;
import static io.gofka.log.tier.DeletedFolders.SECOND_PASS_AFTER_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.platform.bucket.MemoryBucket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

class DeletedFoldersTest {
  private final MemoryBucket bucket = new MemoryBucket();
  private final DeletedFolders folders = new DeletedFolders(2);

  static BrokerImage broker(int id, boolean hasBucket, boolean fenced) {
    return broker(id, hasBucket ? BrokerBucket.addedTo(Map.of(), "any") : Map.of(), fenced);
  }

  private static BrokerImage broker(int id, Map<String, VersionRange> features, boolean fenced) {
    return new BrokerImage(
        id,
        "n" + id,
        1,
        new UUID(0, id),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        fenced,
        false,
        List.of(),
        new TreeMap<>(features));
  }

  static ClusterImage image(BrokerImage lowest, String... deleted) {
    var brokers = new TreeMap<>(Map.of(1, lowest, 2, broker(2, true, false)));
    return Images.withBrokers(ClusterImage.EMPTY, brokers)
        .withTiers(
            TiersImage.EMPTY.withDeletedFolders(
                TreePMap.from(
                    Stream.of(deleted)
                        .collect(Collectors.toMap(it -> it, it -> DeletedFolder.EMPTYING)))));
  }

  private void run(long nowMs) {
    for (var step = folders.next(nowMs); step.isPresent(); step = folders.next(nowMs)) {
      folders.onDone(step.get(), step.get().run(bucket), nowMs);
    }
  }

  @Test
  void namedFolderIsEmptiedTwiceBeforeItIsForgottenAndNoOtherIsTouched() {
    for (int i = 0; i < 2_500; i++) {
      bucket.put("c/t-1/0/" + i, new byte[1]);
    }
    bucket.put("c/t-12/0/1", new byte[1]);
    folders.onImage(image(broker(1, true, true), "c/t-1"), 0);
    run(0);
    assertEquals(List.of("c/t-12/0/1"), bucket.keys());

    bucket.put("c/t-1/0/late", new byte[1]);
    run(SECOND_PASS_AFTER_MS - 1);
    assertEquals(List.of(), folders.emptied(10));
    run(SECOND_PASS_AFTER_MS);
    assertEquals(List.of("c/t-12/0/1"), bucket.keys());
    assertEquals(List.of("c/t-1"), folders.emptied(10));
    folders.onImage(image(broker(1, true, true)), SECOND_PASS_AFTER_MS);
    assertEquals(List.of(), folders.emptied(10));
  }

  @Test
  void onlyTheLowestActiveBrokerWithABucketWorks() {
    folders.onImage(image(broker(1, true, false), "c/t-1"), 0);
    assertEquals(Optional.empty(), folders.next(0));
    folders.onImage(image(broker(1, false, false), "c/t-1"), 0);
    assertEquals("c/t-1", folders.next(0).orElseThrow().folder());
  }

  @Test
  void nobodyWorksWhileBrokersHaveDifferentBuckets() {
    folders.onImage(image(broker(1, BrokerBucket.addedTo(Map.of(), "other"), true), "c/t-1"), 0);
    assertEquals(Optional.empty(), folders.next(0));
  }

  @Test
  void failingFolderPausesWithoutDelayingOthersOrCountingAsEmptied() {
    folders.onImage(image(broker(1, true, true), "c/a", "c/b"), 0);
    folders.onFailed(folders.next(0).orElseThrow(), 0);
    run(RETRY_MS - 1);
    folders.onFailed(folders.next(RETRY_MS).orElseThrow(), RETRY_MS);
    run(SECOND_PASS_AFTER_MS + RETRY_MS);
    assertEquals(List.of("c/b"), folders.emptied(10));
  }
}
