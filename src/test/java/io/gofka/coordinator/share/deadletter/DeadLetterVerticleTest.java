package io.gofka.coordinator.share.deadletter;

import static io.gofka.platform.config.TopicConfigs.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.tls.LogLines;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.ToBroker;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The way of dead letters to their topic, whose partition 0 is here and 1 on another broker. */
class DeadLetterVerticleTest {
  private static final String TOPIC = "dlq.jobs";

  private final Vertx vertx = TestVertx.forTest(new VertxOptions().setEventLoopPoolSize(1));
  private final Bus bus = new Bus(vertx);
  private final List<String> appended = new CopyOnWriteArrayList<>();
  private volatile ClusterImage image = ClusterImage.EMPTY;
  private volatile ErrorCode appendError = ErrorCode.NONE;
  private volatile int mostRecordsInABatch = Integer.MAX_VALUE;

  @Test
  void missingTopicIsLoggedOnceWithItsRemedy() throws Exception {
    start(Map.of());
    try (var log = new LogLines(DeadLetterVerticle.class)) {
      for (int partition = 0; partition < 50; partition++) {
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, errorOf(write(partition)));
      }
      assertEquals(1, log.count("create it with errors.deadletterqueue.group.enable=true"));
    }
  }

  @Test
  void topicIsCreatedIfAllowedAndWrittenWhereverItsLeaderIs() throws Exception {
    start(Map.of("errors.deadletterqueue.auto.create.topics.enable", "true"));
    assertEquals(7, get(write(2)));
    assertEquals(7, get(write(3)));
    assertEquals(List.of("2 here with acks -1", "2 on broker 2"), appended);
  }

  @Test
  void groupThatReadsItsOwnAutomaticTopicAddsNoLettersToIt() throws Exception {
    createTopic("true");
    start(Map.of());
    var letters = image.topic(TOPIC).orElseThrow().partition(0);
    var offsets = List.of(new WriteDeadLetters.Offsets(5, 7, 5, false));
    var request = new WriteDeadLetters("jobs", letters, 0, Optional.empty(), false, offsets);
    assertEquals(7, get(bus.request(ShareAddresses.DEAD_LETTERS_WRITE, request)));
    assertEquals(List.of(), appended);
  }

  @Test
  void appendThatIsNotCommittedIsAFailure() throws Exception {
    createTopic("true");
    start(Map.of());
    appendError = ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
    assertEquals(appendError, errorOf(write(0)));
  }

  /** The topic's compression may enlarge a batch, and its segments may be smaller. */
  @Test
  void batchThatTheTopicFindsTooLargeIsMadeSmallerAsLongAsThatIsPossible() throws Exception {
    createTopic("true");
    start(Map.of());
    mostRecordsInABatch = 1;
    assertEquals(6, get(write(0)));
    mostRecordsInABatch = 0;
    assertEquals(ErrorCode.MESSAGE_TOO_LARGE, errorOf(write(0)));
  }

  @Test
  void anotherBrokerCanNotAppendToATopicThatIsNotEnabled() throws Exception {
    createTopic("false");
    start(Map.of());
    var append =
        new AppendDeadLetters(
            1, image.topic(TOPIC).orElseThrow().partition(0), Unpooled.EMPTY_BUFFER);
    assertEquals(
        ErrorCode.POLICY_VIOLATION,
        errorOf(bus.request(ShareAddresses.DEAD_LETTERS_APPEND, append)));
    assertEquals(List.of(), appended);
  }

  private void start(Map<String, String> settings) throws Exception {
    Deployable others =
        context ->
            Future.all(
                bus.serve(ImageAddresses.METADATA_IMAGE, any -> Future.succeededFuture(image)),
                bus.serve(LogAddresses.LOG_APPEND.at(0), this::appendHere),
                bus.serve(ShareAddresses.DEAD_LETTERS_APPEND.elsewhere(), this::appendElsewhere));
    get(vertx.deployVerticle(others));
    DeadLetterVerticle.TopicCreator creator =
        topic -> {
          createTopic("true");
          return Future.succeededFuture();
        };
    get(
        vertx.deployVerticle(
            new DeadLetterVerticle(
                bus, 1, new LogShards(1), BrokerConfig.of(settings), Clock.SYSTEM, creator)));
  }

  private void createTopic(String enabled) {
    List<PartitionImage> partitions =
        Stream.of(1, 2).map(id -> new PartitionImage(List.of(id), List.of(id), id, 0, 0)).toList();
    var topic = new TopicImage(new UUID(2, 2), TOPIC, partitions);
    image = Images.with(image, topic, Map.of(ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.name(), enabled));
  }

  private Future<List<AppendResult>> appendHere(AppendRecords request) {
    AppendRecords.PartitionAppend one = request.partitions().get(0);
    int records = new RecordBatch(one.records(), 0).recordsCount();
    appended.add(records + " here with acks " + request.requiredAcks());
    ErrorCode error = records > mostRecordsInABatch ? ErrorCode.MESSAGE_TOO_LARGE : appendError;
    return Future.succeededFuture(
        List.of(
            new AppendResult(one.partition(), error, Optional.empty(), 0, 1, -1, 0, List.of())));
  }

  private Future<Void> appendElsewhere(ToBroker<AppendDeadLetters> request) {
    appended.add(
        new RecordBatch(request.message().batch(), 0).recordsCount()
            + " on broker "
            + request.brokerId());
    return Future.succeededFuture();
  }

  private Future<Long> write(int sourcePartition) {
    var source = new TopicIdPartition(new UUID(1, 1), "jobs", sourcePartition);
    var offsets = List.of(new WriteDeadLetters.Offsets(5, 7, 1, true));
    return bus.request(
        ShareAddresses.DEAD_LETTERS_WRITE,
        new WriteDeadLetters("workers", source, 0, Optional.of(TOPIC), false, offsets));
  }

  private static ErrorCode errorOf(Future<?> answer) {
    return assertThrows(ApiException.class, () -> get(answer)).errorCode();
  }

  private static <T> T get(Future<T> future) throws Exception {
    return future.await(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }
}
