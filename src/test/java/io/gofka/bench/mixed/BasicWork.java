package io.gofka.bench.mixed;

import static io.gofka.bench.mixed.Clients.PREFIX;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The kinds of work that every cluster can do. The first kind keeps its clients and its topic. The
 * other kinds make new clients and a new topic for each turn, and delete the topic.
 *
 * @param rate of each kind, in records per second
 * @param configs of a turn's new topic, by the number of the turn
 */
record BasicWork(
    Clients clients, AdminCalls admin, int rate, LongFunction<Map<String, String>> configs) {
  static final String STEADY = PREFIX + "steady";

  /** Lets segments roll and expire all the time. A partition keeps the records of several turns. */
  static final Map<String, String> RETENTION =
      Map.of("segment.bytes", "1048576", "retention.bytes", "2097152");

  private static final String QUEUE = PREFIX + "queue";

  /**
   * @param afterSteadyTurn runs when the topic {@link #STEADY} exists
   */
  Map<String, Work> kinds(Work afterSteadyTurn) {
    admin.set(ConfigResource.Type.GROUP, QUEUE, "share.auto.offset.reset", "earliest");
    Work steady = withGroup("classic", admin.createTopic(STEADY, RETENTION));
    var kinds = new LinkedHashMap<String, Work>();
    kinds.put("Producer and consumer that stay", Work.inSequence(steady, afterSteadyTurn));
    kinds.put("Classic groups", number -> group("classic", number));
    kinds.put("Consumer groups", number -> group("consumer", number));
    kinds.put("Transactions", this::transactions);
    kinds.put("Share groups", this::share);
    return kinds;
  }

  private RoundTrip withGroup(String protocol, Written topic) {
    return new RoundTrip(
        NumberedWriter.idempotent(clients, topic, rate), new GroupReader(clients, protocol, topic));
  }

  private void group(String protocol, long number) throws Exception {
    Written topic = create(protocol, number);
    withGroup(protocol, topic).runOnce();
    admin.deleteGroup(topic.topic());
    admin.deleteTopic(topic.topic());
  }

  private void transactions(long number) throws Exception {
    Written topic = create("transactions", number);
    var writer = NumberedWriter.transactional(clients, PREFIX + "transactions", topic, rate);
    new RoundTrip(writer, new GroupReader(clients, "classic", topic)).runOnce();
    admin.deleteTopic(topic.topic()); // While the group has offsets in it.
    admin.deleteGroup(topic.topic());
  }

  private void share(long number) throws Exception {
    Written topic = create("jobs", number);
    var writer = NumberedWriter.idempotent(clients, topic, rate);
    new RoundTrip(writer, new ShareReader(clients, QUEUE, topic)).runOnce();
    admin.deleteTopic(topic.topic());
  }

  private Written create(String kind, long number) {
    return admin.createTopic(PREFIX + kind + "-" + number, configs.apply(number));
  }
}
