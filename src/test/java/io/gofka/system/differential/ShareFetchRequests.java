package io.gofka.system.differential;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.support.Hang;
import io.gofka.system.differential.Deliveries.Acknowledgement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Share sessions that acquire and acknowledge records. Only one partition has records, because
 * Kafka skips a partition that an earlier fetch hasn't unlocked yet.
 */
final class ShareFetchRequests implements Requests {
  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inAnswer(
              "from before the last acknowledgement", ShareFetchRequests::hasOlderStartOffset),
          Deviation.inAnswer(
              "leaves the empty entry out",
              it ->
                  it.exchange().api() == ApiKeys.SHARE_FETCH
                      && it.request().path("shareSessionEpoch").asInt() > 0
                      && it.gofka().isMissingNode()
                      && isEmptyEntry(it, it.kafka())),
          Deviation.inAnswer(
              "a partition without acknowledgements",
              it ->
                  it.exchange().api() == ApiKeys.SHARE_ACKNOWLEDGE
                      && it.kafka().isMissingNode()
                      && isEmptyEntry(it, it.gofka())),
          Deviation.inState(
              "acknowledgements of records that aren't in flight",
              it ->
                  it.isOf(ApiKeys.SHARE_FETCH, ApiKeys.SHARE_ACKNOWLEDGE)
                      && it.path().equals("errorCode")
                      && it.kafka().asText().equals(Errors.UNKNOWN_SERVER_ERROR.name())
                      && it.gofkaSays("has not been delivered")),
          Deviation.inState(
              "fail as a whole for a deleted topic",
              it ->
                  it.path().equals("errorCode")
                      && it.kafka().asText().equals(Errors.UNKNOWN_SERVER_ERROR.name())
                      && it.request().has("shareSessionEpoch")
                      && it.request()
                          .findValuesAsText("topicId")
                          .contains(Session.UNKNOWN_ID.toString())),
          Deviation.inAnswer("joins adjacent ranges", ShareFetchRequests::hasSameDeliveries));

  private static final int OPEN = 0;
  private static final int CLOSE = -1;
  private static final int PLENTY = 100_000;
  private static final byte RECORD_LIMIT = 1;
  private static final byte GAP = 0;
  private static final byte ACCEPT = AcknowledgeType.ACCEPT.id;
  private static final byte RELEASE = AcknowledgeType.RELEASE.id;
  private static final byte REJECT = AcknowledgeType.REJECT.id;
  private static final byte RENEW = AcknowledgeType.RENEW.id;

  private record Partition(Uuid topicId, int index) {}

  private final Session session;
  private final Draw draw;
  private final GroupSetup setup;
  private final String groupId;
  private final Map<String, Integer> nextEpochs = new HashMap<>();
  private String topic;
  private Partition queue;
  private Deliveries deliveries;

  ShareFetchRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
    this.setup = new GroupSetup(session);
    this.groupId = session.name("a");
  }

  /** Only a partition that a leader has read has a leader epoch, and can have acknowledgements. */
  private static boolean hasOlderStartOffset(Difference difference) {
    ApiKeys api = ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;
    boolean followsFromStart =
        difference.at(api, "groups.topics.partitions.startOffset")
            || (difference.at(api, "groups.topics.partitions.lag")
                && difference.nearest("startOffset").equals("-1"));
    return followsFromStart
        && difference.kafka().asLong() < difference.gofka().asLong()
        && difference.parent().gofka().path("leaderEpoch").asInt() >= 0;
  }

  private static boolean isEmptyEntry(Difference difference, JsonNode entry) {
    boolean acknowledges =
        difference.request().path("topics").findParents("partitionIndex").stream()
            .anyMatch(
                it ->
                    it.get("partitionIndex").equals(entry.findValue("partitionIndex"))
                        && !it.get("acknowledgementBatches").isEmpty());
    return !acknowledges
        && entry.findValuesAsText("errorCode").equals(List.of(Errors.NONE.name()))
        && entry.findPath("records").isEmpty();
  }

  private static boolean hasSameDeliveries(Difference difference) {
    if (!difference.path().startsWith("responses.partitions.acquiredRecords")) {
      return false;
    }
    Difference partition =
        difference.parent().kafka().has("acquiredRecords")
            ? difference.parent()
            : difference.parent().parent();
    return hasEarlierRanges(partition.kafka())
        && deliveryCounts(partition.kafka()).equals(deliveryCounts(partition.gofka()));
  }

  /** Whether the answer has released records, or the rest of a batch that a fetch has divided. */
  private static boolean hasEarlierRanges(JsonNode partition) {
    return partition.findValues("deliveryCount").stream().anyMatch(it -> it.asInt() > 1)
        || !partition
            .findPath("offsets")
            .asText()
            .startsWith(partition.findPath("firstOffset") + "..");
  }

  private static List<String> deliveryCounts(JsonNode partition) {
    List<String> counts = new ArrayList<>();
    for (JsonNode range : partition.get("acquiredRecords")) {
      LongStream.rangeClosed(range.get("firstOffset").asLong(), range.get("lastOffset").asLong())
          .forEach(offset -> counts.add(offset + ": " + range.get("deliveryCount")));
    }
    return counts;
  }

  @Override
  public void prepare() {
    topic = session.name(draw.oneOf("a", "b"));
    int deliveryLimit = draw.oneOf(2, 3, 5, 10);
    session.cluster().createTopic(topic, 1, Map.of());
    setup.configure(
        groupId,
        Map.of(
            "share.delivery.count.limit",
            deliveryLimit,
            "share.auto.offset.reset",
            "earliest",
            "share.renew.acknowledge.enable",
            !draw.oneIn(5),
            "errors.deadletterqueue.topic.name",
            "",
            "share.isolation.level",
            draw.oneOf("read_committed", "read_uncommitted")));
    setup.awaitCoordinators();
    queue = new Partition(session.topicId(topic), 0);
    deliveries = new Deliveries(deliveryLimit);
    produce();
    int startOffset = draw.between(-1, deliveries.endOffset() - 1);
    setup.startShareGroupAt(groupId, List.of(topic), startOffset);
    deliveries.onStartOffset(startOffset);
    fetchAll(member());
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(8, this::produce),
        new Action(14, this::fetch),
        new Action(12, this::acknowledge),
        new Action(2, this::closeSession),
        new Action(3, this::describeOffsets),
        new Action(1, this::fetchFromFollower));
  }

  @Override
  public void cleanUp() {
    setup.delete(groupId);
  }

  private int leader() {
    return session.leader(topic, 0);
  }

  /** A share session belongs to a connection, and each user has its own connection. */
  private String member() {
    return session.user() + draw.oneOf(1, 1, 1, 2);
  }

  private int nextEpoch(String member) {
    return nextEpochs.getOrDefault(member, OPEN);
  }

  private int mostlyNextEpoch(String member) {
    int next = nextEpoch(member);
    return draw.mostly(next, OPEN, next + 1, Math.max(OPEN, next - 1), -2);
  }

  private String mostlyValid(String id) {
    return draw.oneIn(30) ? draw.oneOf(null, "") : id;
  }

  private List<Partition> partitions() {
    var wrong =
        draw.mostly(
            new Partition(queue.topicId, draw.oneOf(9, -1)), new Partition(Session.UNKNOWN_ID, 0));
    return draw.mostly(List.of(queue), List.of(), List.of(wrong), List.of(queue, wrong));
  }

  private void produce() {
    int records = draw.between(1, 5);
    setup.produce(topic, records);
    deliveries.onProduced(records);
  }

  // ---- acknowledgements

  private List<Acknowledgement> acknowledgements(String member, List<Byte> types) {
    List<Long> held = deliveries.heldBy(member);
    List<Acknowledgement> batches = new ArrayList<>();
    for (int from = draw.oneOf(0, 0, 1); from < held.size() && batches.size() < 3; from++) {
      long first = held.get(from);
      while (held.contains(held.get(from) + 1) && !draw.oneIn(4)) {
        from++;
      }
      int count = draw.oneIn(2) ? 1 : (int) (held.get(from) - first + 1);
      batches.add(
          new Acknowledgement(first, held.get(from), draw.times(count, () -> draw.from(types))));
    }
    Deviation.requireRow("overlap in one offset");
    long stray = draw.between(0, deliveries.endOffset() + 1);
    if (draw.oneIn(5) && batches.stream().noneMatch(it -> it.last() == stray)) {
      batches.add(
          new Acknowledgement(
              stray,
              stray + draw.mostly(draw.between(0, 1), -1, 99),
              draw.mostly(
                  List.of(ACCEPT),
                  List.of(),
                  List.of(RENEW),
                  List.of((byte) 5),
                  List.of(ACCEPT, GAP, GAP))));
    }
    return batches;
  }

  private void acknowledge() {
    String member = member();
    int version = draw.version(ApiKeys.SHARE_ACKNOWLEDGE);
    var request =
        new ShareAcknowledgeRequestData()
            .setGroupId(draw.oneIn(40) ? null : groupId)
            .setMemberId(mostlyValid(member))
            .setShareSessionEpoch(mostlyNextEpoch(member))
            .setIsRenewAck(version >= 2 && draw.oneIn(4));
    var types =
        request.isRenewAck()
            ? List.of(RENEW, ACCEPT, RELEASE)
            : List.of(ACCEPT, ACCEPT, RELEASE, RELEASE, RELEASE, REJECT, GAP);
    send(request, version, partitions(), acknowledgements(member, types));
  }

  /** Returns the error of the whole request. */
  @CanIgnoreReturnValue
  private Errors send(
      ShareAcknowledgeRequestData request,
      int version,
      List<Partition> partitions,
      List<Acknowledgement> batches) {
    for (Partition partition : partitions) {
      var entry = new AcknowledgePartition().setPartitionIndex(partition.index);
      batches.forEach(
          it ->
              entry
                  .acknowledgementBatches()
                  .add(
                      new ShareAcknowledgeRequestData.AcknowledgementBatch()
                          .setFirstOffset(it.first())
                          .setLastOffset(it.last())
                          .setAcknowledgeTypes(it.types())));
      var entries = new AcknowledgeTopic().setTopicId(partition.topicId);
      entries.partitions().add(entry);
      request.topics().add(entries);
    }
    var answer = session.compare(leader(), request, version, ShareAcknowledgeResponseData.class);
    if (answer.errorCode() == 0) {
      nextEpochs.put(request.memberId(), request.shareSessionEpoch() + 1);
    }
    if (answer.responses().stream()
        .flatMap(it -> it.partitions().stream())
        .anyMatch(it -> it.errorCode() == 0)) {
      batches.forEach(it -> deliveries.onAcknowledged(request.memberId(), it));
    }
    return Errors.forCode(answer.errorCode());
  }

  // ---- fetches

  /** Waits only if records will come. */
  private ShareFetchRequestData newFetch(String member) {
    return new ShareFetchRequestData()
        .setGroupId(groupId)
        .setMemberId(member)
        .setShareSessionEpoch(nextEpoch(member))
        .setMaxWaitMs(deliveries.hasAvailable() ? Hang.LIMIT_MS : 0)
        .setMinBytes(1)
        .setMaxBytes(PLENTY)
        .setMaxRecords(PLENTY)
        .setBatchSize(PLENTY);
  }

  private void fetch() {
    String member = member();
    int version = fetchVersion();
    var request =
        newFetch(member)
            .setGroupId(draw.oneIn(40) ? null : groupId)
            .setMemberId(draw.oneIn(40) ? "m".repeat(37) : mostlyValid(member))
            .setShareSessionEpoch(mostlyNextEpoch(member));
    // In Kafka, a fetch races with the release of records in the same request.
    List<Byte> types = List.of(ACCEPT, ACCEPT, REJECT, GAP);
    if (version >= 2 && draw.oneIn(6)) {
      request
          .setIsRenewAck(true)
          .setMaxWaitMs(0)
          .setMinBytes(0)
          .setMaxBytes(draw.mostly(0, 1))
          .setMaxRecords(draw.mostly(0, 1));
      types = List.of(RENEW, ACCEPT, RELEASE);
    } else {
      drawLimits(request, version);
    }
    Deviation.requireRow("ignores `ForgottenTopicsData`");
    if (request.shareSessionEpoch() != OPEN && draw.oneIn(10)) {
      partitions()
          .forEach(
              it ->
                  request
                      .forgottenTopicsData()
                      .add(
                          new ForgottenTopic()
                              .setTopicId(it.topicId)
                              .setPartitions(List.of(it.index))));
    }
    send(
        request,
        version,
        partitions(),
        draw.oneIn(2) ? acknowledgements(member, types) : List.of());
  }

  private void drawLimits(ShareFetchRequestData request, int version) {
    Deviation.requireRow("stops at the record batch that reaches");
    request.setBatchSize(draw.oneOf(PLENTY, 1, 3)).setMaxBytes(draw.mostly(PLENTY, 1, 200));
    if (version >= 2 && draw.oneIn(3)) {
      request.setShareAcquireMode(RECORD_LIMIT).setMaxRecords(draw.between(1, 6));
    } else if (!deliveries.hasReleased() && draw.oneIn(2)) {
      request.setMaxRecords(draw.between(1, 6));
    }
    takeSuspectsSingly(request);
  }

  private int fetchVersion() {
    return deliveries.hasSuspects() ? 2 : draw.version(ApiKeys.SHARE_FETCH);
  }

  private void takeSuspectsSingly(ShareFetchRequestData request) {
    if (deliveries.hasSuspects()) {
      Deviation.requireRow("halves the records that failed together");
      request.setShareAcquireMode(RECORD_LIMIT).setMaxRecords(1);
    }
  }

  private static void add(
      ShareFetchRequestData request, Partition partition, List<Acknowledgement> batches) {
    var entry = new FetchPartition().setPartitionIndex(partition.index);
    batches.forEach(
        it ->
            entry
                .acknowledgementBatches()
                .add(
                    new ShareFetchRequestData.AcknowledgementBatch()
                        .setFirstOffset(it.first())
                        .setLastOffset(it.last())
                        .setAcknowledgeTypes(it.types())));
    var entries = new FetchTopic().setTopicId(partition.topicId);
    entries.partitions().add(entry);
    request.topics().add(entries);
  }

  /** Returns the error of the whole request. */
  @CanIgnoreReturnValue
  private Errors send(
      ShareFetchRequestData request,
      int version,
      List<Partition> partitions,
      List<Acknowledgement> batches) {
    partitions.forEach(it -> add(request, it, batches));
    var answer = session.compare(leader(), request, version, ShareFetchResponseData.class);
    onFetched(request, answer, partitions.contains(queue) ? batches : List.of());
    return Errors.forCode(answer.errorCode());
  }

  private void onFetched(
      ShareFetchRequestData request, ShareFetchResponseData answer, List<Acknowledgement> batches) {
    if (answer.errorCode() == 0) {
      nextEpochs.put(request.memberId(), request.shareSessionEpoch() + 1);
    }
    ofQueue(answer)
        .ifPresent(
            partition -> {
              if (partition.acknowledgeErrorCode() == 0) {
                batches.forEach(it -> deliveries.onAcknowledged(request.memberId(), it));
              }
              partition
                  .acquiredRecords()
                  .forEach(it -> deliveries.onAcquired(request.memberId(), it));
            });
  }

  private Optional<ShareFetchResponseData.PartitionData> ofQueue(ShareFetchResponseData answer) {
    return Stream.ofNullable(answer.responses().find(queue.topicId))
        .flatMap(it -> it.partitions().stream())
        .filter(it -> it.partitionIndex() == queue.index)
        .findFirst();
  }

  /** Opens a new session until the available records or an error come. */
  private void fetchAll(String member) {
    var request = newFetch(member).setShareSessionEpoch(OPEN).setMaxWaitMs(0);
    add(request, queue, List.of());
    takeSuspectsSingly(request);
    var answer =
        session.compareWhen(
            leader(),
            request,
            fetchVersion(),
            ShareFetchResponseData.class,
            it -> !deliveries.hasAvailable() || hasOutcome(it));
    onFetched(request, answer, List.of());
  }

  private boolean hasOutcome(ShareFetchResponseData answer) {
    return answer.errorCode() != 0
        || ofQueue(answer)
            .filter(it -> it.errorCode() != 0 || !it.acquiredRecords().isEmpty())
            .isPresent();
  }

  private void fetchFromFollower() {
    int node = session.anyNode();
    if (node != leader()) {
      var request = newFetch(member()).setShareSessionEpoch(OPEN).setMaxWaitMs(0);
      add(request, queue, List.of());
      session.compareWhen(
          node,
          request,
          draw.version(ApiKeys.SHARE_FETCH),
          ShareFetchResponseData.class,
          this::hasOutcome);
    }
  }

  /**
   * Kafka releases a closed session's records after its answer. If no other records are available,
   * their next delivery shows that the release is done.
   */
  private void closeSession() {
    String member = member();
    if (!deliveries.heldBy(member).isEmpty()) {
      fetchAll(member);
      if (deliveries.hasAvailable() || deliveries.holdsLastDelivery(member)) {
        return;
      }
    }
    List<Acknowledgement> batches =
        draw.oneIn(2) ? acknowledgements(member, List.of(ACCEPT, REJECT)) : List.of();
    // A request that fails in Kafka releases nothing. That deviation ends the sequence.
    if (sendClose(member, batches) != Errors.UNKNOWN_SERVER_ERROR) {
      deliveries.onSessionClosed(member);
      fetchAll(member());
    }
  }

  private Errors sendClose(String member, List<Acknowledgement> batches) {
    if (draw.oneIn(2)) {
      var fetch = newFetch(member).setShareSessionEpoch(CLOSE);
      return send(fetch, draw.version(ApiKeys.SHARE_FETCH), partitions(), batches);
    }
    var request =
        new ShareAcknowledgeRequestData()
            .setGroupId(groupId)
            .setMemberId(member)
            .setShareSessionEpoch(CLOSE);
    return send(request, draw.version(ApiKeys.SHARE_ACKNOWLEDGE), partitions(), batches);
  }

  private void describeOffsets() {
    var group = new DescribeShareGroupOffsetsRequestGroup().setGroupId(groupId).setTopics(null);
    session.compare(
        session.coordinator(groupId),
        new DescribeShareGroupOffsetsRequestData().setGroups(List.of(group)),
        draw.version(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS));
  }
}
