package io.gofka.metadata.decision;

import static io.gofka.common.ErrorCode.INVALID_REGISTRATION;
import static io.gofka.common.ErrorCode.NONE;
import static io.gofka.common.ErrorCode.POLICY_VIOLATION;
import static io.gofka.platform.config.ConfigResource.ALL_BROKERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicRisk;
import io.gofka.common.TopicRisks;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.AlterConfigsRequest;
import io.gofka.protocol.message.AlterConfigsResponse;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.DeleteTopicsResponse;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsResponse;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.support.Requests;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicProtectionTest {
  private static final String RULE = "gofka.topic.policy.protected.pattern";
  private static final String WAY_OUT = "gofka.topic.policy.unprotected.pattern";
  private static final ConfigResource TOPIC = ConfigResource.topic("local");

  private final MirrorController controller = new MirrorController(1);

  /** Sets each {@code name=value}, and removes each bare name. */
  private ErrorCode alter(ConfigResource resource, String changes) {
    var wanted =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType(resource.type().code())
            .resourceName(resource.name());
    for (String change : changes.split(" ", -1)) {
      String[] parts = change.split("=", 2);
      wanted
          .configs()
          .add(
              new IncrementalAlterConfigsRequest.AlterableConfig()
                  .name(parts[0])
                  .value(parts.length == 1 ? null : parts[1])
                  .configOperation((byte) (parts.length == 1 ? 1 : 0)));
    }
    var request = new IncrementalAlterConfigsRequest().resources(List.of(wanted));
    return ErrorCode.of(
        ((IncrementalAlterConfigsResponse) controller.ask(request)).responses().get(0).errorCode());
  }

  private void given(ConfigResource resource, String changes) {
    assertEquals(NONE, alter(resource, changes));
  }

  private ErrorCode replace(ConfigResource resource, Map<String, String> values) {
    var wanted =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType(resource.type().code())
            .resourceName(resource.name());
    values.forEach(
        (name, value) ->
            wanted
                .configs()
                .add(new AlterConfigsRequest.AlterableConfig().name(name).value(value)));
    var request = new AlterConfigsRequest().resources(List.of(wanted));
    return ErrorCode.of(
        ((AlterConfigsResponse) controller.ask(request)).responses().get(0).errorCode());
  }

  private ErrorCode delete(String topic) {
    var byId =
        new DeleteTopicsRequest.DeleteTopicState()
            .name(null)
            .topicId(controller.image.topic(topic).orElseThrow().id());
    var answer = controller.ask(new DeleteTopicsRequest().topics(List.of(byId)));
    return ErrorCode.of(((DeleteTopicsResponse) answer).responses().get(0).errorCode());
  }

  private void create(String topic) {
    controller.ask(Requests.create(Requests.topic(topic, 1, 1)));
  }

  private void apply(MetadataRecord record) {
    controller.image =
        ImageUpdate.apply(controller.image, controller.image.metadataOffset() + 1, List.of(record))
            .image();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          segment.ms=9                | retention.ms=360000            | true
          segment.ms=9                | retention.ms=-1                | false
          segment.ms=9                | retention.bytes=1000000000     | true
          segment.ms=9                | cleanup.policy=compact         | true
          segment.ms=9                | cleanup.policy=                | false
          retention.ms=-1             | retention.ms                   | true
          retention.ms=1000           | retention.ms                   | false
          cleanup.policy=compact      | cleanup.policy                 | true
          cleanup.policy=compact      | cleanup.policy=compact,delete  | true
          cleanup.policy=compact      | retention.ms=1                 | false
          cleanup.policy=compact      | delete.retention.ms=1          | true
          min.insync.replicas=2       | min.insync.replicas=1          | false
          segment.ms=9                | local.retention.ms=1           | false
          """)
  void onlySettingsThatDeleteMoreAreRefused(String own, String change, boolean isRefused) {
    given(TOPIC, own);
    given(ALL_BROKERS, RULE + "=loc.*");
    assertEquals(isRefused ? POLICY_VIOLATION : NONE, alter(TOPIC, change));
    given(ALL_BROKERS, WAY_OUT + "=local");
    assertEquals(NONE, alter(TOPIC, change));
  }

  @Test
  void defaultsOfBrokersAreRefusedWhileAProtectedTopicInheritsThem() {
    given(ConfigResource.broker(2), "log.retention.bytes=5");
    given(ALL_BROKERS, "log.retention.ms=-1 " + RULE + "=local");
    assertEquals(POLICY_VIOLATION, alter(ALL_BROKERS, "log.retention.ms"));
    assertEquals(POLICY_VIOLATION, alter(ALL_BROKERS, "log.retention.ms=5 " + RULE));
    assertEquals(POLICY_VIOLATION, alter(ConfigResource.broker(1), "log.retention.ms=5"));
    given(TOPIC, "retention.ms=-1 retention.bytes=-1");
    assertEquals(NONE, alter(ALL_BROKERS, "log.retention.ms=5"));
    assertEquals(POLICY_VIOLATION, alter(TOPIC, "retention.bytes"), "broker 2 has a limit");
  }

  @Test
  void defaultsInTheFileOfEachBrokerCount() {
    controller.ask(start(2, "log.retention.hours=-1 log.retention.bytes=5"));
    given(TOPIC, "retention.bytes=-1");
    given(ALL_BROKERS, RULE + "=local");
    assertEquals(POLICY_VIOLATION, alter(TOPIC, "retention.ms=2592000000"));
    assertEquals(POLICY_VIOLATION, alter(TOPIC, "retention.bytes"));

    given(ALL_BROKERS, "log.retention.ms=-1");
    controller.ask(start(1, "log.retention.ms=5"));
    assertEquals(POLICY_VIOLATION, alter(ALL_BROKERS, "log.retention.ms"));
  }

  /** The registration of a broker whose file has each {@code name=value}. */
  private static RegisterBroker start(int id, String file) {
    Map<String, String> settings = new HashMap<>();
    for (String setting : file.split(" ", -1)) {
      String[] parts = setting.split("=", 2);
      settings.put(parts[0], parts[1]);
    }
    return new RegisterBroker(
        "n" + id,
        OptionalInt.of(id),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        OptionalLong.empty(),
        BrokerFacts.withRetention(Features.supported(), BrokerConfig.of(settings)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          log.retention.ms=-1        | log.retention.hours=168           | segment.ms=9           | true
          log.retention.ms=-1        | log.retention.hours=-1            | segment.ms=9           | false
          num.partitions=2           | log.retention.minutes=6           | segment.ms=9           | true
          num.partitions=2           | log.retention.minutes=6           | retention.ms=1000      | false
          num.partitions=2           | log.retention.hours=169           | segment.ms=9           | false
          num.partitions=2           | log.retention.bytes=5             | retention.ms=-1        | true
          log.cleanup.policy=compact | log.cleanup.policy=delete         | segment.ms=9           | true
          num.partitions=2           | log.cleanup.policy=compact,delete | segment.ms=9           | true
          num.partitions=2           | log.retention.ms=5                | cleanup.policy=compact | false
          num.partitions=2           | log.cleaner.delete.retention.ms=5 | cleanup.policy=compact | true
          """)
  void brokerWhoseFileDeletesMoreNeitherRestartsNorJoins(
      String before, String after, String own, boolean isRefused) {
    controller.ask(start(1, before));
    given(TOPIC, own);
    given(ALL_BROKERS, RULE + "=local");
    if (isRefused) {
      controller.refused(INVALID_REGISTRATION, start(1, after));
      controller.refused(INVALID_REGISTRATION, start(3, after));
      given(ALL_BROKERS, WAY_OUT + "=local");
    }
    controller.ask(start(3, after));
    controller.ask(start(1, after));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          log.retention.ms=-1                        | num.partitions=2        | segment.ms=9           | true
          log.retention.hours=720                    | log.retention.bytes=5   | segment.ms=9           | true
          log.cleanup.policy=compact                 | num.partitions=2        | segment.ms=9           | true
          log.cleaner.min.compaction.lag.ms=5        | num.partitions=2        | cleanup.policy=compact | true
          log.retention.ms=-1                        | num.partitions=2        | retention.ms=-1        | false
          log.retention.ms=-1                        | log.retention.hours=168 | segment.ms=9           | false
          log.retention.hours=24                     | num.partitions=2        | segment.ms=9           | false
          log.retention.hours=720 log.retention.ms=5 | log.retention.hours=1   | segment.ms=9           | false
          """)
  void withoutProtectionOnlyAMissingSettingMayNotDeleteMore(
      String before, String after, String own, boolean isRefused) {
    controller.ask(start(1, before));
    given(TOPIC, own);
    for (int broker : List.of(3, 1)) {
      if (isRefused) {
        controller.refused(INVALID_REGISTRATION, start(broker, after));
      } else {
        controller.ask(start(broker, after));
      }
    }
  }

  @Test
  void settingMayMoveFromTheFilesToTheCluster() {
    controller.ask(start(1, "log.retention.ms=-1"));
    given(ALL_BROKERS, "log.retention.ms=-1");
    controller.ask(start(1, "num.partitions=2"));
  }

  /** A recovery registers a broker that its metadata lacks, without features. */
  @Test
  void brokerWhoseFormerFileIsUnknownIsComparedWithTheReplicas() {
    controller.image = Images.withTopic(controller.image, "shared", 1, 1, 2);
    String compact = "log.cleanup.policy=compact";
    controller.ask(start(1, compact));
    given(ALL_BROKERS, RULE + "=shared");
    controller.image = Images.apply(controller.image, Images.broker(2, Map.of()));

    controller.ask(start(3, compact));
    controller.refused(INVALID_REGISTRATION, start(2, "num.partitions=2"));
    controller.ask(start(2, compact));
  }

  @Test
  void brokersThatAlreadyDifferRestartWithTheirFiles() {
    controller.ask(start(1, "log.retention.ms=-1"));
    controller.ask(start(2, "log.retention.ms=5000"));
    given(ALL_BROKERS, RULE + "=local");
    controller.ask(start(2, "log.retention.ms=5000"));
    assertEquals(
        "Topic 'local' is protected: unless the node starts with log.retention.ms=5000, its retention.ms would change from 5 seconds to 1 second, which can delete older records. To allow that, first run: gofka topics unprotect local",
        controller.refused(INVALID_REGISTRATION, start(2, "log.retention.ms=1000")));
  }

  @Test
  void alterConfigsDropsNeitherTheRuleNorARetention() {
    given(TOPIC, "retention.ms=-1");
    given(ALL_BROKERS, RULE + "=local");
    assertEquals(POLICY_VIOLATION, replace(TOPIC, Map.of("segment.ms", "9")));
    assertEquals(POLICY_VIOLATION, replace(ALL_BROKERS, Map.of("min.insync.replicas", "1")));
    assertEquals(NONE, replace(ALL_BROKERS, Map.of("min.insync.replicas", "1", RULE, "local")));
    assertEquals(POLICY_VIOLATION, delete("local"));
    given(ALL_BROKERS, RULE);
    assertEquals(NONE, delete("local"));
  }

  @Test
  void exemptionFromTheOtherRulesLiftsNoProtection() {
    given(ALL_BROKERS, RULE + "=.* gofka.topic.policy.exempt.pattern=.*");
    assertEquals(POLICY_VIOLATION, delete("local"));
  }

  @Test
  void topicsThatStreamsApplicationsEmptyAreNotProtected() {
    given(ALL_BROKERS, RULE + "=.*");
    List.of("app.streams", "video.streams").forEach(this::create);
    given(ALL_BROKERS, WAY_OUT + "=app.streams");
    given(ConfigResource.topic("app.streams"), "cleanup.policy=compact");
    given(ALL_BROKERS, WAY_OUT);
    TopicProtection protection = TopicProtection.in(controller.image);
    for (String name :
        List.of(
            "k-by-user-repartition",
            "app.streams",
            "app.a.repartition",
            "app.a.changelog",
            "app.queries",
            "app.dropcounts",
            "app.a.requests",
            "app.a.waiting.changelog",
            "app.a-rightfillstate")) {
      assertFalse(protection.covers(name), name);
    }
    for (String name :
        List.of(
            "k-sums-changelog",
            "video.streams",
            "video.requests",
            "app.orders",
            "app.subscriptions",
            "app.refund-requests",
            "app.video.streams",
            "_schemas")) {
      assertTrue(protection.covers(name), name);
    }
  }

  @Test
  void standbyIsNotDeletedButAnUnfinishedRestoreIs() {
    controller.ask(MirrorController.newMirror("m"));
    controller.copying("kept");
    controller.copying("other");
    given(ALL_BROKERS, RULE + "=kept");
    assertEquals(POLICY_VIOLATION, delete("kept"));
    controller.refused(
        POLICY_VIOLATION, MirrorController.request(MirrorAction.REMOVE_WITH_TOPICS, "m"));
    assertTrue(controller.image.topic("other").isPresent());

    apply(
        ToRecord.mirror(
            new MirrorImage(
                "m",
                MirrorImage.RESTORED_POINT + "1",
                "other",
                ".*",
                "",
                "",
                Set.of(),
                Map.of(),
                false,
                0,
                99)));
    assertEquals(NONE, delete("kept"));
  }

  @Test
  void ruleIsRefusedInAFile() {
    assertEquals(1, BrokerConfigs.validate(Map.of(RULE, "local")).size());
  }

  @Test
  void brokersRegisterEachDefaultThatCanDeleteRecords() {
    for (TopicRisk risk : TopicRisk.values()) {
      for (var inherited : TopicConfigs.KEYS.find(risk.setting()).orElseThrow().inherited()) {
        if (risk.deletes()) {
          var file = Map.of(inherited.name(), inherited.key().defaultText().orElse("1"));
          assertEquals(file, BrokerConfig.of(file).staticRetention());
        }
      }
    }
  }

  @Test
  void toolsKnowTheBrokersNameOfEachDefault() {
    for (String setting : TopicRisks.SETTINGS) {
      var inherited = TopicConfigs.KEYS.find(setting).orElseThrow().inherited();
      assertEquals(
          inherited.isEmpty() ? setting : inherited.get(0).name(),
          TopicRisks.nameAtBrokers(setting));
    }
  }
}
