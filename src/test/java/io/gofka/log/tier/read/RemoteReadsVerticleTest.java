package io.gofka.log.tier.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.TierPointer;
import io.gofka.node.TestVertx;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RemoteReadsVerticleTest {
  private static final byte[] NO_PRODUCERS = new ProducerState(new ProducerMemory(0)).encode();

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final MemoryBucket bucket = new MemoryBucket();

  @BeforeEach
  void start() {
    var config =
        BrokerConfig.of(
            Map.of("remote.log.storage.system.enable", "true", "gofka.remote.bucket", "archive"));
    vertx
        .deployVerticle(
            context ->
                bus.serve(
                    ImageAddresses.METADATA_IMAGE,
                    asked -> Future.succeededFuture(ClusterImage.EMPTY)))
        .await();
    vertx.deployVerticle(new RemoteReadsVerticle(bus, 1, config, bucket, Clock.SYSTEM)).await();
  }

  private static ObjectKey key(int generation, Kind kind) {
    return new ObjectKey("cluster/topic/0", generation, 0, generation * 0x01010101, kind);
  }

  /** Pieces of one record each; only the last meta is stored. */
  private TierPointer upload(int count, byte[] producers) {
    List<Piece> pieces = new ArrayList<>();
    for (int end = 1; end <= count; end++) {
      var meta =
          new PieceMeta(List.of(new PieceMeta.Chunk(end, 0, 70, 1, 0)), List.of(), producers);
      pieces.add(meta.piece(key(end, Kind.LOG), end - 1, end * 3_600_000L));
      if (end == count) {
        bucket.put(key(end, Kind.META).toString(), meta.encode(key(end, Kind.META)));
      }
    }
    ObjectKey key = key(count, Kind.MANIFEST);
    var manifest = new Manifest(new Manifest.Topic("topic", 1, 3, Map.of()), 0, count, 0, pieces);
    bucket.put(key.toString(), manifest.encode(key));
    return new TierPointer(count, key.toString(), 0, count, 0);
  }

  private PieceMeta read(TierPointer pointer) {
    return bus.request(LogAddresses.LOG_READ_LAST_META, pointer).await();
  }

  private void assertRefusalNames(Object key, TierPointer pointer) {
    ApiException refused = assertThrows(ApiException.class, () -> read(pointer));
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, refused.errorCode());
    assertTrue(refused.getMessage().contains(key.toString()), refused.getMessage());
  }

  @Test
  void lastMetaIsFoundThroughAManifestThatNeedsTwoRequests() {
    TierPointer pointer = upload(30_000, NO_PRODUCERS);
    assertTrue(bucket.bytes(pointer.manifest()).length > TierObjects.FIRST_GET_BYTES);
    assertEquals(30_000, read(pointer).chunks().get(0).endOffset());
  }

  @Test
  void objectThatIsMissingOrDoesNotFitIsNamed() {
    TierPointer pointer = upload(2, new byte[] {1, 2, 3});
    assertRefusalNames(key(2, Kind.META), pointer);
    assertRefusalNames(pointer.manifest(), new TierPointer(2, pointer.manifest(), 0, 3, 0));
    TierPointer uncached = upload(3, NO_PRODUCERS);
    bucket.delete(uncached.manifest());
    assertRefusalNames(uncached.manifest(), uncached);
  }
}
