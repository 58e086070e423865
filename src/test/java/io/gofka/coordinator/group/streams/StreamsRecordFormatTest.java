package io.gofka.coordinator.group.streams;

import static io.gofka.coordinator.group.streams.StreamsGroupFixture.active;
import static io.gofka.coordinator.group.streams.StreamsGroupFixture.standby;
import static io.gofka.coordinator.group.streams.StreamsRecordFormat.FORMAT;
import static io.gofka.coordinator.group.streams.topology.Topologies.subtopology;
import static io.gofka.coordinator.group.streams.topology.Topologies.topology;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecords;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.epoch.RecordBytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataValue;
import org.apache.kafka.coordinator.group.streams.MemberState;
import org.apache.kafka.coordinator.group.streams.StreamsCoordinatorRecordHelpers;
import org.apache.kafka.coordinator.group.streams.StreamsGroupMember;
import org.apache.kafka.coordinator.group.streams.TasksTuple;
import org.apache.kafka.coordinator.group.streams.TasksTupleWithEpochs;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.junit.jupiter.api.Test;

/** Our records have the same bytes as those that Kafka's coordinator makes, and are read back. */
class StreamsRecordFormatTest {
  private static final EpochRecords<StreamsProfile, Task> RECORDS =
      new EpochRecords<>(GroupType.STREAMS, "g");

  private static void assertSameAs(CoordinatorRecord kafka, EpochRecord ours) {
    RecordBytes bytes = RecordBytes.of(FORMAT, ours);
    assertEquals(RecordBytes.ofKafka(kafka).hex(), bytes.hex());
    assertEquals(ours, bytes.read(FORMAT));
  }

  @Test
  void epochsOfTheGroup() {
    assertSameAs(
        CoordinatorRecord.record(
            new StreamsGroupMetadataKey().setGroupId("g"),
            new ApiMessageAndVersion(
                new StreamsGroupMetadataValue().setEpoch(3).setMetadataHash(-9), (short) 0)),
        RECORDS.groupEpoch(3, -9));
    assertSameAs(
        StreamsCoordinatorRecordHelpers.newStreamsGroupTargetAssignmentMetadataRecord(
            "g", 3, 1_234),
        RECORDS.targetEpoch(3, 1_234));
  }

  @Test
  void profileOfAMember() {
    var member =
        StreamsGroupMember.Builder.withDefaults("m")
            .setRackId("rack")
            .setClientId("client")
            .setClientHost("/127.0.0.1")
            .setRebalanceTimeoutMs(30)
            .setTopologyEpoch(2)
            .setProcessId("process")
            .setUserEndpoint(
                new StreamsGroupMemberMetadataValue.Endpoint().setHost("host").setPort(65_000))
            .setClientTags(Map.of("zone", "a"))
            .build();
    var client = new Profile.Client(Optional.empty(), Optional.of("rack"), "client", "/127.0.0.1");
    var endpoint = Optional.of(new StreamsProfile.Endpoint("host", 65_000));
    assertSameAs(
        StreamsCoordinatorRecordHelpers.newStreamsGroupMemberRecord("g", member),
        RECORDS.profile(
            "m", new StreamsProfile(client, 30, 2, "process", endpoint, Map.of("zone", "a"))));
  }

  @Test
  void targetOfAMember() {
    var tasks = new TasksTuple(Map.of("0", Set.of(0, 2)), Map.of("0", Set.of(1)), Map.of());
    assertSameAs(
        StreamsCoordinatorRecordHelpers.newStreamsGroupTargetAssignmentRecord("g", "m", tasks),
        RECORDS.target("m", Set.of(active(0), active(2), standby(1))));
  }

  @Test
  void currentAssignmentInEachState() {
    Map.of(
            MemberState.STABLE, Current.State.STABLE,
            MemberState.UNREVOKED_TASKS, Current.State.UNREVOKED,
            MemberState.UNRELEASED_TASKS, Current.State.UNRELEASED)
        .forEach(
            (theirs, ours) -> {
              var member =
                  StreamsGroupMember.Builder.withDefaults("m")
                      .setMemberEpoch(5)
                      .setPreviousMemberEpoch(4)
                      .setState(theirs)
                      .setAssignedTasks(
                          new TasksTupleWithEpochs(
                              Map.of("0", Map.of(0, 2, 1, 3)), Map.of("0", Set.of(2)), Map.of()))
                      .setTasksPendingRevocation(
                          new TasksTupleWithEpochs(
                              Map.of("0", Map.of(3, 4)), Map.of("0", Set.of(4)), Map.of()))
                      .build();
              var current =
                  new Current<>(
                      5,
                      4,
                      ours,
                      Map.of(active(0), 2, active(1), 3, standby(2), 5),
                      Map.of(active(3), 4, standby(4), 5));
              assertSameAs(
                  StreamsCoordinatorRecordHelpers.newStreamsGroupCurrentAssignmentRecord(
                      "g", member),
                  RECORDS.current("m", current));
            });
  }

  @Test
  void topologyOfTheGroup() {
    var changelog =
        new StreamsGroupHeartbeatRequestData.TopicInfo()
            .setName("store")
            .setReplicationFactor((short) 3)
            .setTopicConfigs(
                List.of(
                    new StreamsGroupHeartbeatRequestData.KeyValue()
                        .setKey("cleanup.policy")
                        .setValue("compact")));
    var joined =
        new StreamsGroupHeartbeatRequestData.CopartitionGroup()
            .setSourceTopics(List.of((short) 0, (short) 1))
            .setRepartitionSourceTopics(List.of((short) 0));
    var part =
        new StreamsGroupHeartbeatRequestData.Subtopology()
            .setSubtopologyId("0")
            .setSourceTopics(List.of("a", "b"))
            .setRepartitionSinkTopics(List.of("out"))
            .setRepartitionSourceTopics(
                List.of(
                    new StreamsGroupHeartbeatRequestData.TopicInfo().setName("r").setPartitions(4)))
            .setStateChangelogTopics(List.of(changelog))
            .setCopartitionGroups(List.of(joined));
    var ours =
        topology(subtopology("0", "a", "b").writes("out").reads("r", 4).logsTo("store").joined());
    assertSameAs(
        StreamsCoordinatorRecordHelpers.newStreamsGroupTopologyRecord(
            "g", new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(part))),
        new TopologyRecord("g", Optional.of(ours)));
  }

  @Test
  void tombstones() {
    List<EpochRecord> member = RECORDS.memberTombstones("m");
    assertSameAs(
        StreamsCoordinatorRecordHelpers.newStreamsGroupCurrentAssignmentTombstoneRecord("g", "m"),
        member.get(0));
    assertSameAs(
        StreamsCoordinatorRecordHelpers.newStreamsGroupTargetAssignmentTombstoneRecord("g", "m"),
        member.get(1));
    assertSameAs(
        StreamsCoordinatorRecordHelpers.newStreamsGroupMemberTombstoneRecord("g", "m"),
        member.get(2));
    assertSameAs(
        StreamsCoordinatorRecordHelpers.newStreamsGroupEpochTombstoneRecord("g"),
        RECORDS.groupTombstones().get(1));
    assertSameAs(
        StreamsCoordinatorRecordHelpers.newStreamsGroupTopologyRecordTombstone("g"),
        new TopologyRecord("g", Optional.empty()));
  }
}
