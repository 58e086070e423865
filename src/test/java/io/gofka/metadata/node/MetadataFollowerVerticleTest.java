package io.gofka.metadata.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.MetadataFeed;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.MetadataRecordCodec;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.TopicRecord;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MetadataFollowerVerticleTest {
  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);

  @BeforeEach
  void start() throws Exception {
    await(vertx.deployVerticle(new MetadataVerticle(bus)));
    await(vertx.deployVerticle(new MetadataFollowerVerticle(bus)));
  }

  @Test
  void entriesBecomeTheImageOfThisNode() throws Exception {
    assertEquals(0, feed());
    assertEquals(
        3, feed(start(0), data(1, new ClusterRecord().clusterId("c")), data(2, topic("t"))));
    ClusterImage image = image();
    assertEquals(2, image.metadataOffset());
    assertEquals("c", image.clusterId());
    assertEquals(1, image.topicsByName().size());
  }

  @Test
  void entriesThatAreKnownArePassedOver() throws Exception {
    feed(start(0), data(1, new ClusterRecord().clusterId("c")));
    assertEquals(
        3, feed(start(0), data(1, new ClusterRecord().clusterId("c")), data(2, topic("t"))));
    assertEquals(3, feed(data(1, new ClusterRecord().clusterId("c"))));
    assertEquals(2, image().metadataOffset());
  }

  @Test
  void aGapIsRefusedAndChangesNothing() throws Exception {
    feed(start(0));
    assertThrows(ApiException.class, () -> feed(data(2, topic("t"))));
    assertEquals(0, image().metadataOffset());
    assertEquals(2, feed(data(1, new ClusterRecord().clusterId("c"))));
  }

  @Test
  void theWholeStateTakesThePlaceOfAllBefore() throws Exception {
    feed(start(0), data(1, new ClusterRecord().clusterId("c")), data(2, topic("gone")));
    ClusterImage later =
        ImageUpdate.apply(
                ClusterImage.EMPTY, 40, List.of(new ClusterRecord().clusterId("c"), topic("there")))
            .image();
    MetadataFeed.WholeState state = new MetadataFeed.WholeState(40, MetadataSnapshot.encode(later));
    assertEquals(41, await(bus.request(CommandAddresses.METADATA_FEED, state)));
    assertEquals(List.of("there"), List.copyOf(image().topicsByName().keySet()));
    assertEquals(42, feed(data(41, topic("more"))));
    assertEquals(42, await(bus.request(CommandAddresses.METADATA_FEED, state)), "it is older now");
    assertEquals(2, image().topicsByName().size());
  }

  @Test
  void theActiveControllerIsPartOfTheImage() throws Exception {
    feed(start(0), data(1, Images.broker(7, java.util.Optional.empty(), false)));
    assertEquals(-1, image().controllerId());
    await(bus.request(CommandAddresses.METADATA_FEED, new MetadataFeed.ActiveController("n7")));
    assertEquals(7, image().controllerId());
    await(bus.request(CommandAddresses.METADATA_FEED, new MetadataFeed.ActiveController("")));
    assertEquals(-1, image().controllerId());
  }

  private static LogEntry start(long index) {
    return new LogEntry(1, index, LogEntry.Kind.TERM_START, Unpooled.EMPTY_BUFFER);
  }

  private static LogEntry data(long index, MetadataRecord record) {
    return new LogEntry(1, index, LogEntry.Kind.DATA, MetadataRecordCodec.encode(List.of(record)));
  }

  private static TopicRecord topic(String name) {
    return new TopicRecord().topicId(Images.id(name)).name(name);
  }

  private long feed(LogEntry... entries) throws Exception {
    return await(
        bus.request(CommandAddresses.METADATA_FEED, new MetadataFeed.Entries(List.of(entries))));
  }

  private ClusterImage image() throws Exception {
    return await(bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()));
  }

  private static <T> T await(Future<T> future) throws Exception {
    try {
      return future
          .toCompletionStage()
          .toCompletableFuture()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof ApiException refused) {
        throw refused;
      }
      throw failed;
    }
  }
}
