package io.gofka.system.differential;

import io.gofka.system.differential.RecordTopics.Part;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Reads records, with and without a fetch session. No request waits for new records. */
final class FetchRequests {
  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inAnswer(
              "sometimes null and sometimes empty",
              it ->
                  it.at(ApiKeys.FETCH, "responses.partitions.abortedTransactions")
                      && it.kafka().isNull()
                      && it.gofka().isEmpty()
                      && it.request().path("isolationLevel").asInt() == 1
                      && it.nearest("errorCode").equals("NONE")
                      && it.parent().kafka().path("records").isEmpty()),
          Deviation.inAnswer(
              "remembers the name of a deleted topic",
              it ->
                  it.at(ApiKeys.FETCH, "responses.partitions.errorCode")
                      && it.exchange().version() >= 13
                      && it.request().path("sessionEpoch").asInt() > 0
                      && it.gofka().asText().equals("UNKNOWN_TOPIC_ID")
                      && !it.kafka().asText().equals("NONE")),
          Deviation.inAnswer(
              "sends the batches of a topic with",
              it -> refusesZstd(it) && it.request().path("sessionEpoch").asInt() == -1),
          Deviation.inState("sends the batches of a topic with", FetchRequests::refusesZstd));

  private static final int FIRST_WITH_SESSIONS = 7;
  private static final int AMPLE_BYTES = 1 << 20;

  static {
    Deviation.requireRow("finds a fetch session from any connection");
  }

  private record FetchSession(Session.Connection connection, int version, int id, int nextEpoch) {}

  private final Session session;
  private final Draw draw;
  private final RecordTopics topics;
  private Optional<FetchSession> open = Optional.empty();

  FetchRequests(Session session, RecordTopics topics) {
    this.session = session;
    this.draw = session.draw();
    this.topics = topics;
  }

  /** The other partitions differ too, because they get the bytes that this partition leaves. */
  private static boolean refusesZstd(Difference difference) {
    return difference.isOf(ApiKeys.FETCH)
        && difference.exchange().version() < 10
        && difference.gofkaHas(Errors.UNSUPPORTED_COMPRESSION_TYPE);
  }

  void fetch() {
    int version = draw.version(ApiKeys.FETCH);
    List<Part> parts = topics.parts();
    session.compare(topics.nodeFor(parts), request(parts, version), version);
  }

  void fetchInSession() {
    List<Part> parts = open.isPresent() && draw.oneIn(3) ? List.of() : topics.parts();
    int anyVersion = draw.between(FIRST_WITH_SESSIONS, ApiKeys.FETCH.latestVersion(false));
    FetchSession current =
        open.orElseGet(
            () -> new FetchSession(session.newConnection(topics.nodeFor(parts)), anyVersion, 0, 0));
    int version = draw.mostly(current.version(), anyVersion);
    int epoch = draw.mostly(current.nextEpoch(), 0, -1, current.nextEpoch() + 1);
    var request = request(parts, version).setSessionId(current.id()).setSessionEpoch(epoch);
    if (draw.oneIn(5)) {
      request.setForgottenTopicsData(
          topics.parts().stream()
              .map(
                  it ->
                      new ForgottenTopic()
                          .setTopic(it.topic())
                          .setTopicId(it.topicId())
                          .setPartitions(it.partitions()))
              .toList());
    }
    var answer = current.connection().send(request, version, FetchResponseData.class).get();
    if (answer.sessionId() != 0) {
      session.alias("sessionId", answer.sessionId());
      open =
          Optional.of(
              new FetchSession(current.connection(), version, answer.sessionId(), epoch + 1));
    } else if (draw.oneIn(2)) {
      closeSession();
    }
  }

  /** A broker has room for a limited number of sessions. */
  void closeSession() {
    open.ifPresent(
        it -> {
          var _ =
              it.connection()
                  .send(
                      new FetchRequestData().setSessionId(it.id()), it.version(), ApiMessage.class)
                  .get();
        });
    open = Optional.empty();
  }

  private FetchRequestData request(List<Part> parts, int version) {
    var request =
        new FetchRequestData()
            .setMinBytes(draw.oneOf(0, 1))
            .setMaxBytes(draw.mostly(AMPLE_BYTES, 0, 1))
            .setIsolationLevel((byte) draw.between(0, 1));
    for (Part part : parts) {
      request
          .topics()
          .add(
              new FetchTopic()
                  .setTopic(part.topic())
                  .setTopicId(part.topicId())
                  .setPartitions(
                      part.partitions().stream()
                          .map(it -> partition(part.topic(), it, version))
                          .toList()));
    }
    return request;
  }

  private FetchPartition partition(String topic, int partition, int version) {
    // The other topic may compress again, and two compressors don't give the same size.
    int someBatchesBytes = topic.equals(session.name("a")) ? 200 : 1;
    return new FetchPartition()
        .setPartition(partition)
        .setFetchOffset(topics.drawOffset(topic, partition))
        .setCurrentLeaderEpoch(topics.drawLeaderEpoch(topic, partition))
        .setLastFetchedEpoch(version >= 12 ? draw.mostly(-1, 0, 1) : -1)
        .setPartitionMaxBytes(draw.mostly(AMPLE_BYTES, 0, 1, someBatchesBytes));
  }
}
