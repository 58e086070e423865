package io.gofka.mirror.plan;

import static io.gofka.mirror.plan.TwoClusters.START_MS;
import static io.gofka.mirror.plan.TwoClusters.group;
import static io.gofka.mirror.plan.TwoClusters.settings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Uuids;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.mirror.plan.MirrorPlan.Kind;
import io.gofka.mirror.plan.MirrorPlan.Problem;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.StoredMinIsr;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.acl.Acl;
import io.gofka.protocol.message.TieredTopicRecord;
import io.gofka.protocol.message.UserGroupRecord;
import io.gofka.support.InCi;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@InCi
class MirrorPlanTest {
  private static final long MINUTE_MS = 60_000;
  private static final String[] COMPACTED = {
    "cleanup.policy=compact", "delete.retention.ms=2400000"
  };

  private final TwoClusters both = new TwoClusters();

  private List<Step> steps() {
    return both.plan().steps();
  }

  private List<Kind> problems() {
    return both.plan().problems().stream().map(Problem::kind).toList();
  }

  private List<String> created() {
    return steps().stream().map(step -> ((Step.CreateTopic) step).topic()).toList();
  }

  @Test
  void shareGroupGetsItsStartOffsetUpToTheEndWhileItHasNoMembersHere() {
    both.mirrored("jobs", 1);
    both.copied("jobs", 0, 70);
    both.sourceShareGroups.put("workers", group(2, "jobs", 100, ""));
    assertEquals(
        List.of(new Step.SetStartOffsets("workers", "jobs", both.id("jobs"), Map.of(0, 70L))),
        steps());
    assertEquals(OptionalInt.of(1), both.plan().copiedGroups());

    both.localShareGroups.put("workers", group(0, "jobs", 70, ""));
    assertEquals(
        List.of(),
        MirrorPlan.renewing(both.mirror(), both.source(), both.local(), START_MS).steps());
    both.localShareGroups.put("workers", group(1, "jobs", 5, ""));
    assertEquals(List.of(), steps());

    both.localShareGroups.clear();
    both.localGroups.put("workers", group(0, "jobs", 5, ""));
    assertEquals(List.of(), steps());
    assertEquals(List.of(Kind.OFFSET_REFUSED), problems());
  }

  @Test
  void startOffsetThatIsAheadOfTheSourceIsLoweredUnlessTheShareGroupHasMembersHere() {
    both.mirrored("jobs", 1);
    both.copied("jobs", 0, 600);
    both.sourceShareGroups.put("workers", group(0, "jobs", 100, ""));
    both.localShareGroups.put("workers", group(0, "jobs", 600, ""));
    assertEquals(
        List.of(new Step.SetStartOffsets("workers", "jobs", both.id("jobs"), Map.of(0, 100L))),
        steps());
    assertEquals(List.of(), problems());

    both.localShareGroups.put("workers", group(1, "jobs", 600, ""));
    assertEquals(List.of(), steps());
  }

  @Test
  void shareGroupGetsItsSettingsUntilItHasMoved() {
    both.mirrored("jobs", 1);
    both.sourceShareGroups.put("workers", group(0, "jobs", 0, ""));
    both.shareGroupSettings = Listing.failed("denied");
    assertEquals(List.of(Kind.GROUP_SETTINGS_OMITTED), problems());
    both.shareGroupSettings = Listing.of(Map.of("share.isolation.level", "read_committed"));
    assertEquals(
        List.of(new Step.SetGroupSetting("workers", "share.isolation.level", "read_committed")),
        steps());
    both.become("jobs", State.PROMOTED);
    assertEquals(List.of(), steps());
  }

  @Test
  void applicationThatGetsItsOffsetsWithoutItsStateIsNamed() {
    both.mirrored("orders", 1);
    both.otherChangelogs = List.of("other-sums-changelog", "shop-counts-changelog");
    both.sourceGroups.put("shop", group(0, "orders", 0, ""));
    both.sourceGroups.put("other", group(0, "clicks", 0, ""));
    assertEquals(
        List.of(
            "Streams application shop gets its offsets, but not its state in shop-counts-changelog. Select these topics, or leave the group out with --groups."),
        both.plan().problems().stream().map(Problem::message).toList());
  }

  @Test
  void topicGetsTheSourcesRetentionAndAtMostOneReplicaForEachBroker() {
    UUID id = new UUID(7, 7);
    both.atSource(
        "orders", id, 6, Listing.of(settings("segment.ms=1000", "min.insync.replicas=3")));
    var wanted =
        Map.of(
            "cleanup.policy",
            "delete",
            "retention.ms",
            "-1",
            "retention.bytes",
            "-1",
            "segment.ms",
            "1000",
            "min.insync.replicas",
            "3");
    assertEquals(List.of(new Step.CreateTopic("orders", id, 6, 2, wanted)), steps());
    both.carryOut(both.plan());
    assertEquals(new MirrorPlan(1, List.of(), List.of(), OptionalInt.of(0)), both.plan());
  }

  @Test
  void patternsMatchWholeNamesAndNeverInternalTopics() {
    List.of("_", "__x", "__consumer_offsets", "_schemas", "a", "a__b", "ab")
        .forEach(name -> both.atSource(name, 1));
    assertEquals(List.of("_", "__x", "_schemas", "a", "a__b", "ab"), created());
    both.select("__.*|a", "", ".*", false);
    assertEquals(List.of("__x", "a"), created());
    both.select("[[:alpha:]]+", "a", ".*", false);
    assertEquals(List.of("ab"), created());
  }

  @Test
  void promotedTopicIsLeftAloneAndNotCopiedAgain() {
    both.mirrored("orders", 1);
    both.become("orders", State.PROMOTED);
    both.atSource("orders", 2, "retention.ms=5");
    assertEquals(List.of(), steps());
    both.deleteHere("orders");
    assertEquals(new MirrorPlan(1, List.of(), List.of(), OptionalInt.of(0)), both.plan());
  }

  @Test
  void partitionsAndSettingsFollowTheSourceAndLocalSettingsStay() {
    both.mirrored("orders", 1, "segment.ms=1000");
    both.setHere("orders", "min.insync.replicas", Optional.of("2"));
    both.setHere("orders", "gofka.durability", Optional.of("fsync"));
    both.setHere("orders", "gofka.remote.upload.ms", Optional.of("1000"));
    both.select("other", "", ".*", false);
    both.atSource("orders", 3, "retention.ms=5");
    UUID id = both.id("orders");
    assertEquals(
        List.of(
            new Step.AddPartitions("orders", id, 3),
            new Step.SetSettings("orders", id, Map.of("retention.ms", "5"), Set.of("segment.ms"))),
        steps());
  }

  @Test
  void stricterMinimumOfTheSourceArrivesLaterTooUnlessTheTopicHasItsOwnHere() {
    both.mirrored("orders", 1);
    both.atSource("orders", 1, "min.insync.replicas=3");
    var stricter = Map.of("min.insync.replicas", "3");
    assertEquals(
        List.of(new Step.SetSettings("orders", both.id("orders"), stricter, Set.of())), steps());
    both.carryOut(both.plan());

    both.atSource("orders", 1, "min.insync.replicas=1");
    assertEquals(List.of(), steps());
    both.atSource("orders", 1, "min.insync.replicas=3");
    both.setHere("orders", "min.insync.replicas", Optional.of("2"));
    assertEquals(List.of(), steps());
    both.setHere("orders", "min.insync.replicas", Optional.of(StoredMinIsr.DEFAULT_ONE));
    assertEquals(
        List.of(new Step.SetSettings("orders", both.id("orders"), stricter, Set.of())), steps());
  }

  @Test
  void unknownAndRefusedSettingsAreNamedAndDeleteNothing() {
    both.mirrored(
        "t",
        1,
        "message.format.version=2.8-IV1",
        "segment.bytes=1024",
        "retention.ms=-2",
        "cleanup.policy=archive",
        "remote.storage.enable=true",
        "local.retention.ms=1000");
    assertEquals(
        Map.of("cleanup.policy", "", "retention.ms", "-1", "retention.bytes", "-1"),
        both.overrides("t"));
    assertEquals(List.of(), steps());
    assertEquals(
        "Topic t is copied without settings that Gofka doesn't accept: cleanup.policy=archive,"
            + " message.format.version=2.8-IV1, remote.storage.enable=true, retention.ms=-2, segment.bytes=1024.",
        both.plan().problems().get(0).message());
  }

  @Test
  void validationIsCopiedOnlyWithTheSchemas() {
    String setting = "confluent.value.schema.validation";
    both.mirrored("t", 1, setting + "=true");
    assertTrue(both.plan().problems().get(0).message().contains(setting));
    both.mirrored("_schemas", 1);
    both.carryOut(both.plan());
    assertEquals("true", both.overrides("t").get(setting));
  }

  @Test
  void recordLimitIsCopied() {
    String setting = "max.decompressed.message.bytes";
    both.mirrored("t", 1, setting + "=1000");
    both.carryOut(both.plan());
    assertEquals("1000", both.overrides("t").get(setting));
  }

  @Test
  void tieringIsCopiedWithABucketAndNeverSwitchedOff() {
    var features = BrokerFacts.withBucket(Features.supported(), "archive");
    both.apply(Images.broker(1, features), Images.broker(2, features));
    both.mirrored("t", 1, "remote.storage.enable=true", "local.retention.ms=1000");
    assertEquals("true", both.overrides("t").get("remote.storage.enable"));
    assertEquals("1000", both.overrides("t").get("local.retention.ms"));
    assertEquals(List.of(), problems());

    both.apply(new TieredTopicRecord().topicId(both.id("t")).folder("f"));
    both.atSource("t", 1, "remote.log.delete.on.disable=true", "cleanup.policy=compact");
    both.carryOut(both.plan());
    assertEquals("true", both.overrides("t").get("remote.storage.enable"));
    assertEquals("", both.overrides("t").get("cleanup.policy"));
    assertEquals(List.of(Kind.SETTINGS_OMITTED), problems());
  }

  @Test
  void timestampDifferenceOfOldBrokersBecomesBothLimits() {
    both.mirrored("v2", 1, "message.timestamp.difference.max.ms=500");
    both.mirrored(
        "v3",
        1,
        "message.timestamp.difference.max.ms=500",
        "message.timestamp.before.max.ms=7",
        "message.timestamp.after.max.ms=" + Long.MAX_VALUE);
    assertEquals("500", both.overrides("v2").get("message.timestamp.before.max.ms"));
    assertEquals("7", both.overrides("v3").get("message.timestamp.before.max.ms"));
    assertEquals("500", both.overrides("v3").get("message.timestamp.after.max.ms"));
    assertEquals(List.of(), problems());
  }

  @Test
  void nameIsTakenAlsoByOneThatDiffersInDotsAndUnderscores() {
    both.createHere("orders", 1);
    both.createHere("a.b", 1);
    List.of("orders", "a_b", "free").forEach(name -> both.atSource(name, 1));
    assertEquals(List.of("free"), created());
    assertEquals(List.of(Kind.NAME_TAKEN, Kind.NAME_TAKEN), problems());
    assertEquals(
        "Topic a_b is not copied, because topic a.b exists here. Delete that, or exclude the name.",
        both.plan().problems().get(0).message());
  }

  @Test
  void deletedOrRecreatedTopicIsStoppedAndGetsNothingOfItsSuccessor() {
    both.mirrored("orders", 1);
    both.copied("orders", 0, 100);
    both.sourceGroups.put("g", group(1, "orders", 5, ""));
    both.topics.clear();
    assertEquals(
        List.of(new Step.StopTopic("orders", both.id("orders"), "It was deleted at the source")),
        steps());
    both.atSource("orders", 4, "retention.ms=1");
    assertEquals(List.of(Step.StopTopic.class), steps().stream().map(Step::getClass).toList());
    both.carryOut(both.plan());
    assertEquals(List.of(), steps());
    both.deleteHere("orders");
    assertEquals(List.of("orders"), created());
  }

  @Test
  void withoutTopicIdsOnlyFewerPartitionsShowARecreation() {
    both.atSource("t", Uuids.ZERO, 3, Listing.of(settings()));
    both.carryOut(both.plan());
    assertEquals(List.of(), steps());
    both.atSource("t", new UUID(7, 7), 3, Listing.of(settings())); // The source is upgraded.
    assertEquals(List.of(), steps());
    both.atSource("t", Uuids.ZERO, 2, Listing.of(settings()));
    assertEquals(
        List.of(
            new Step.StopTopic(
                "t",
                both.id("t"),
                "It was created again at the source: it has 2 of its 3 partitions")),
        steps());
  }

  @Test
  void failedListingsChangeNothing() {
    both.mirrored("hidden", 1);
    both.mirrored("secret", 1, "segment.ms=1000");
    both.topics.put("hidden", Listing.failed("denied"));
    both.atSource("secret", both.state("secret").sourceTopicId(), 1, Listing.failed("denied"));
    both.atSource("new", new UUID(7, 7), 1, Listing.failed("denied"));
    assertEquals(List.of(), steps());
    assertEquals(Collections.nCopies(3, Kind.TOPIC_UNREADABLE), problems());
    assertEquals(
        new MirrorPlan(
            1,
            List.of(),
            List.of(new Problem(Kind.PAUSED, "", "The source kafka:9092 can't be read: no answer")),
            OptionalInt.empty()),
        both.plan(Listing.failed("no answer")));
  }

  @Test
  void anotherClusterPausesTheMirror() {
    both.mirrored("orders", 1);
    both.topics.clear();
    both.atSource("foreign", 1);
    both.clusterId = "other";
    assertEquals(List.of(), steps());
    assertEquals(List.of(Kind.PAUSED), problems());
  }

  @Test
  void completeAtIsThatOfTheSlowestPartitionAndIsStoredEveryQuarterOfTheRetention() {
    both.mirrored("t", 2, COMPACTED);
    both.timestampMs += 10 * MINUTE_MS - 1;
    both.copied("t", 0, 1);
    both.timestampMs += MINUTE_MS;
    both.copied("t", 1, 1);
    assertEquals(List.of(), steps());
    both.timestampMs += MINUTE_MS;
    both.copied("t", 0, 1);
    assertEquals(
        List.of(new Step.SetCompleteAt("t", both.id("t"), both.timestampMs - MINUTE_MS)), steps());
    both.atSource("t", 3, COMPACTED);
    assertEquals(List.of(new Step.AddPartitions("t", both.id("t"), 3)), steps());
  }

  @Test
  void compactedTopicBecomesUnsureWhileTheSourceIsAwayAndAlsoIfItHasCaughtUpSince() {
    both.mirrored("t", 1, COMPACTED);
    both.timestampMs += 40 * MINUTE_MS;
    assertEquals(List.of(), steps());
    both.timestampMs++;
    assertEquals(
        List.of(new Step.MarkUnsure("t", both.id("t"))), both.plan(Listing.failed("away")).steps());
    both.copied("t", 0, 1);
    assertEquals(List.of(new Step.MarkUnsure("t", both.id("t"))), steps());
    both.carryOut(both.plan());
    assertEquals(List.of(), steps());
  }

  @Test
  void shortenedDeleteRetentionCountsAtOnceAndIsStoredOnlyAfterTheMark() {
    both.mirrored("t", 1, COMPACTED);
    both.atSource("t", 1, "cleanup.policy=compact", "delete.retention.ms=2000");
    both.timestampMs += 2_001;
    assertEquals(List.of(new Step.MarkUnsure("t", both.id("t"))), steps());
    both.carryOut(both.plan());
    both.carryOut(both.plan());
    assertEquals("2000", both.overrides("t").get("delete.retention.ms"));
  }

  @Test
  void managerMarksATopicAfterFourMinutesAtTheEarliestAndOnlyIfEitherSideCompactsIt() {
    both.mirrored("short", 1, "cleanup.policy=compact", "delete.retention.ms=100");
    both.mirrored("plain", 1, "delete.retention.ms=100");
    both.mirrored("changed", 1, "delete.retention.ms=100");
    both.atSource("changed", 1, "cleanup.policy=compact", "delete.retention.ms=100");
    both.timestampMs += 4 * MINUTE_MS;
    assertEquals(List.of(Step.SetSettings.class), steps().stream().map(Step::getClass).toList());
    both.timestampMs++;
    both.carryOut(both.plan());
    assertTrue(both.state("short").unsure());
    assertTrue(both.state("changed").unsure());
    assertFalse(both.state("plain").unsure());
    assertEquals(List.of(), steps());
  }

  @Test
  void tieredCopyOfACompactedSourceBecomesUnsure() {
    var features = BrokerFacts.withBucket(Features.supported(), "archive");
    both.apply(Images.broker(1, features), Images.broker(2, features));
    both.mirrored("t", 1, "remote.storage.enable=true");
    both.apply(new TieredTopicRecord().topicId(both.id("t")).folder("f"));
    both.atSource("t", 1, "cleanup.policy=compact", "delete.retention.ms=2000");
    both.timestampMs += 2_001;
    assertEquals(List.of(new Step.MarkUnsure("t", both.id("t"))), steps());
  }

  @Test
  void compactedTopicOfWhichNothingIsCopiedYetDoesNotBecomeUnsure() {
    both.mirrored("t", 1, COMPACTED);
    both.progress.put(both.partition("t", 0), new LocalView.Progress(0, OptionalLong.empty()));
    both.timestampMs += 60 * MINUTE_MS;
    both.carryOut(both.plan(Listing.failed("away")));
    // The first copy then has the whole retention.
    both.progress.put(both.partition("t", 0), new LocalView.Progress(9, OptionalLong.empty()));
    both.timestampMs += 40 * MINUTE_MS;
    both.carryOut(both.plan());
    assertFalse(both.state("t").unsure());
    both.timestampMs++;
    assertEquals(List.of(new Step.MarkUnsure("t", both.id("t"))), steps());
  }

  @Test
  void topicWithMorePartitionsThanTheControllerAddsAtOnceGrowsInSteps() {
    both.atSource("t", 12_000);
    assertEquals(5_000, ((Step.CreateTopic) steps().get(0)).partitions());
    both.carryOut(both.plan());
    assertEquals(List.of(new Step.AddPartitions("t", both.id("t"), 10_000)), steps());
  }

  private List<Step> commit(long offset, String metadata) {
    return List.of(
        new Step.CommitOffsets(
            "g",
            Map.of(both.partition("t", 0), new GroupView.Offset(offset, metadata)),
            both.localGroups.getOrDefault("g", GroupView.NONE).offsets()));
  }

  @Test
  void offsetsAreCappedAtTheHighWatermarkAndKeepTheirMetadata() {
    both.mirrored("t", 1);
    both.sourceGroups.put("g", group(0, "t", 80, "m"));
    assertEquals(List.of(), steps());
    both.copied("t", 0, 50);
    assertEquals(commit(50, "m"), steps());
    both.carryOut(both.plan());
    assertEquals(List.of(), steps());
    both.copied("t", 0, 100);
    assertEquals(commit(80, "m"), steps());
    both.select(".*", "", "other", false);
    assertEquals(List.of(), steps());
  }

  @Test
  void offsetIsLoweredOnlyWhileTheGroupHasMembersAtTheSourceAndNoneHere() {
    both.mirrored("t", 1);
    both.copied("t", 0, 100);
    both.localGroups.put("g", group(0, "t", 90, ""));
    both.sourceGroups.put("g", group(0, "t", 10, ""));
    assertEquals(List.of(), steps());
    assertEquals(List.of(Kind.OFFSET_AHEAD), problems());
    both.sourceGroups.put("g", group(1, "t", 10, ""));
    assertEquals(commit(10, ""), steps());
    var blind =
        new LocalView(
            both.image,
            both.local().config(),
            both.progress,
            Listing.failed("loading"),
            Listing.of(Map.of()));
    assertEquals(List.of(), MirrorPlan.of(both.mirror(), both.source(), blind, START_MS).steps());
    both.localGroups.put("g", group(1, "t", 5, ""));
    assertEquals(List.of(), steps());
  }

  @Test
  void equalOffsetsAreCommittedOnlyToRenewThem() {
    both.mirrored("t", 1);
    both.copied("t", 0, 100);
    both.sourceGroups.put("g", group(1, "t", 10, ""));
    both.carryOut(both.plan());
    assertEquals(new MirrorPlan(1, List.of(), List.of(), OptionalInt.of(1)), both.plan());
    assertEquals(
        commit(10, ""),
        MirrorPlan.renewing(both.mirror(), both.source(), both.local(), START_MS).steps());
  }

  @Test
  void metadataThatIsTooLongIsNamed() {
    both.mirrored("t", 1);
    both.copied("t", 0, 100);
    both.sourceGroups.put("g", group(0, "t", 10, "x".repeat(4097)));
    assertEquals(List.of(), steps());
    assertEquals(List.of(Kind.OFFSET_REFUSED), problems());
  }

  private static Acl acl(ResourceType type, String name, String user) {
    return Acl.of(type.code(), name, (byte) 3, "User:" + user, "*", (byte) 2, (byte) 3);
  }

  @Test
  void aclsBecomeEqualApartFromTheClustersAndAFailedListingDeletesNone() {
    Acl local = acl(ResourceType.GROUP, "g", "local");
    Acl wanted = acl(ResourceType.TOPIC, "t", "app");
    both.apply(
        ToRecord.acl(AclImage.of(local)),
        ToRecord.acl(AclImage.of(acl(ResourceType.CLUSTER, "kafka-cluster", "admin"))));
    both.acls = Listing.of(List.of(wanted, acl(ResourceType.CLUSTER, "kafka-cluster", "root")));
    assertEquals(List.of(), steps());
    both.select(MirrorImage.DEFAULT_TOPICS, "", ".*", true);
    assertEquals(List.of(new Step.ChangeAcls(List.of(wanted), List.of(local))), steps());
    both.acls = Listing.failed("no authorizer");
    assertEquals(List.of(), steps());
    assertEquals(List.of(Kind.ACLS_UNREADABLE), problems());
  }

  @Test
  void copiedDenialOfAUserGroupIsNamedUntilTheGroupHasMembersHere() {
    Acl denial =
        Acl.of(ResourceType.TOPIC.code(), "t", (byte) 3, "Group:guests", "*", (byte) 2, (byte) 2);
    both.acls = Listing.of(List.of(denial));
    both.select(MirrorImage.DEFAULT_TOPICS, "", ".*", true);
    assertEquals(List.of(new Step.ChangeAcls(List.of(denial), List.of())), steps());
    assertEquals(List.of(Kind.USER_GROUPS_EMPTY), problems());

    both.apply(new UserGroupRecord().group("guests").user("ann"));
    assertEquals(List.of(), problems());
  }

  @Test
  void afterTheFirstPromotionOnlyTheAclsOfTopicsThatAreStillCopiedFollowTheSource() {
    both.select(MirrorImage.DEFAULT_TOPICS, "", ".*", true);
    Acl copied = acl(ResourceType.TOPIC, "t-copied", "app");
    Acl ofBoth =
        Acl.of(ResourceType.TOPIC.code(), "t-", (byte) 4, "User:a", "*", (byte) 2, (byte) 3);
    both.acls = Listing.of(List.of(copied, ofBoth, acl(ResourceType.TOPIC, "t-moved", "app")));
    both.mirrored("t-copied", 1);
    both.mirrored("t-moved", 1);
    both.become("t-moved", State.ENDING);
    both.apply(
        ToRecord.acl(AclImage.of(acl(ResourceType.GROUP, "t-copied", "new"))),
        ToRecord.acl(AclImage.of(acl(ResourceType.TOPIC, "*", "new"))),
        ToRecord.acl(AclImage.of(acl(ResourceType.TOPIC, "own", "new"))));

    both.acls = Listing.of(List.of());
    assertEquals(List.of(new Step.ChangeAcls(List.of(), List.of(copied))), steps());
    both.become("t-moved", State.PROMOTED);
    both.become("t-copied", State.PROMOTED);
    assertEquals(List.of(), steps());

    Acl late = acl(ResourceType.TOPIC, "late", "app");
    both.acls = Listing.of(List.of(late));
    both.atSource("late", 1);
    assertEquals(new Step.ChangeAcls(List.of(late), List.of()), steps().get(1));
  }

  @Test
  void denyIsCreatedFirstAndDeletedLast() {
    both.select(MirrorImage.DEFAULT_TOPICS, "", ".*", true);
    List<Acl> denyFirst =
        List.of(
            Acl.of(ResourceType.TOPIC.code(), "t", (byte) 3, "User:z", "*", (byte) 2, (byte) 2),
            acl(ResourceType.TOPIC, "t", "*"));
    both.acls = Listing.of(denyFirst);
    assertEquals(List.of(new Step.ChangeAcls(denyFirst, List.of())), steps());
    both.carryOut(both.plan());
    both.acls = Listing.of(List.of());
    assertEquals(
        List.of(new Step.ChangeAcls(List.of(), List.of(denyFirst.get(1), denyFirst.get(0)))),
        steps());
  }

  @Test
  void lackOfAnAuthorizerHereIsNamed() {
    both.select(MirrorImage.DEFAULT_TOPICS, "", ".*", true);
    var open =
        new LocalView(
            both.image,
            BrokerConfig.DEFAULTS,
            Map.of(),
            Listing.of(Map.of()),
            Listing.of(Map.of()));
    assertEquals(
        "ACLs are not copied, because this cluster has no authorizer.class.name. Correct that, or switch them off with --no-acls.",
        MirrorPlan.of(both.mirror(), both.source(), open, START_MS).problems().get(0).message());
  }

  @Test
  void tenThousandTopicsNeedOneRound() {
    for (int i = 0; i < 10_000; i++) {
      both.atSource("team_" + i % 50 + ".topic-" + i, 1);
    }
    MirrorPlan first = both.plan();
    assertEquals(10_000, first.steps().size());
    both.carryOut(first);
    assertEquals(new MirrorPlan(1, List.of(), List.of(), OptionalInt.of(0)), both.plan());
  }
}
