package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.Uuids;
import io.gofka.common.WaitReason;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.ReportReplicasCommand;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLogReport;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLoss;
import io.gofka.protocol.message.ReportReplicasCommand.ReportedEpoch;
import io.gofka.protocol.message.TopicRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;

/** One partition on the brokers 1, 2 and 3, through registrations, fencings and reports. */
abstract class ElectionFixture {
  static final long BRIEF_MS = 30_000;
  static final long LONG_MS = 300_000;
  static final UUID TOPIC = Images.id("orders");

  enum Found {
    WHOLE,
    DOUBTFUL,
    LOST
  }

  final MetadataDecisions decisions =
      new MetadataDecisions(BrokerConfig.DEFAULTS, new SplittableRandom(1), Uuids::random);
  final Map<Integer, UUID> disks = new HashMap<>();
  ClusterImage image = Images.cluster();
  long nowMs;
  long graceMs;

  void cluster(int minIsr) {
    apply(FeatureDecisions.firstLevels());
    start(Found.WHOLE, 1, 2, 3);
    apply(
        List.of(
            new TopicRecord().topicId(TOPIC).name("orders"),
            ToRecord.partition(
                TOPIC, 0, new PartitionImage(List.of(1, 2, 3), List.of(1, 2, 3), 1, 7, 0))));
    set("min.insync.replicas", String.valueOf(minIsr));
  }

  /** A log with one record for each leader epoch that is given. */
  static ReplicaLogReport log(int... epochs) {
    return new ReplicaLogReport()
        .readable(true)
        .continuesBucket(true)
        .endOffset(epochs.length)
        .epochs(
            IntStream.range(0, epochs.length)
                .filter(i -> i == 0 || epochs[i] != epochs[i - 1])
                .mapToObj(i -> new ReportedEpoch().leaderEpoch(epochs[i]).startOffset(i))
                .toList());
  }

  static ReplicaLoss loss(Found found) {
    return new ReplicaLoss().topicId(TOPIC).partitionEpoch(-1).lost(found == Found.LOST);
  }

  /** After an unclean stop. */
  void start(Found found, int... ids) {
    for (int id : ids) {
      UUID disk = disks.computeIfAbsent(id, broker -> new UUID(2, image.metadataOffset()));
      run(
          decisions.register(
              new RegisterBroker(
                  "n" + id,
                  OptionalInt.of(id),
                  Optional.of(new UUID(1, image.metadataOffset())),
                  List.of(),
                  Optional.empty(),
                  Optional.empty(),
                  List.of(disk),
                  OptionalLong.empty(),
                  Features.supported())));
      if (found != Found.WHOLE) {
        send(id, new ReportReplicasCommand().losses(List.of(loss(found))));
      }
      apply(List.of(ToRecord.brokerChange(image.brokers().get(id), false, false)));
    }
  }

  void fence(int... ids) {
    apply(
        IntStream.of(ids)
            .<MetadataRecord>mapToObj(
                id -> ToRecord.brokerChange(image.brokers().get(id), true, false))
            .toList());
  }

  void set(String key, String value) {
    apply(List.of(ToRecord.config(ConfigResource.topic("orders"), key, Optional.of(value))));
  }

  LogElections.Results report(int id, ReplicaLogReport log) {
    return send(
        id,
        new ReportReplicasCommand()
            .logs(List.of(log.topicId(TOPIC).leaderEpoch(state().leaderEpoch()))));
  }

  LogElections.Results send(int id, ReportReplicasCommand command) {
    command.brokerId(id).incarnationId(image.brokers().get(id).incarnationId());
    var decision = decisions.logElections().onReport(image, command, moment());
    apply(decision.records());
    decision.reply().rethrowBug();
    return decision.reply();
  }

  LogElections.Moment moment() {
    return new LogElections.Moment(nowMs, id -> true, graceMs, BRIEF_MS, LONG_MS);
  }

  <R> R run(Steps<R> steps) {
    while (true) {
      Steps.Step<R> step = steps.next(image, image.metadataOffset() + 1);
      apply(step.records());
      if (step.last()) {
        return step.reply();
      }
    }
  }

  void apply(List<MetadataRecord> records) {
    image = Images.apply(image, records.toArray(MetadataRecord[]::new));
    image = Images.apply(image, decisions.sweep().next(image).toArray(MetadataRecord[]::new));
  }

  PartitionImage state() {
    return image.topic(TOPIC).orElseThrow().partitions().get(0);
  }

  /** The epoch's mark makes the other replicas keep the records that the leader lacks. */
  void assertLeads(int id) {
    assertEquals(id, state().leader());
    assertEquals(state().leaderEpoch(), state().uncleanLeaderEpoch());
  }

  void assertWaits(WaitReason reason, Integer... awaited) {
    assertFalse(state().hasLeader(), state().toString());
    var waiting =
        run(decisions.logElections().elect(new ElectByLogsRequest().validateOnly(true), moment()))
            .partitions()
            .get(0);
    assertEquals(Optional.of(reason), WaitReason.of(waiting.reason()));
    assertEquals(List.of(awaited), waiting.awaitedBrokers());
  }
}
