package io.gofka.metadata.decision;

import static io.gofka.platform.config.ConfigResource.ALL_BROKERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.ConfigDescriptions;
import io.gofka.platform.config.ConfigEntry;
import io.gofka.platform.config.ConfigOp;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.ConfigSource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** After every entry of every test, no leader commits while another replica is eligible. */
class DefaultMinIsrTest {
  private static final String KEY = "min.insync.replicas";
  private static final BrokerConfig SAYS_ONE = BrokerConfig.of(Map.of(KEY, "1"));
  private static final Map<String, VersionRange> EARLIER = Features.supported();
  private static final Map<String, VersionRange> UPGRADED = features(BrokerConfig.DEFAULTS);

  private final ClusterConfig config = new ClusterConfig(BrokerConfig.DEFAULTS);
  private final TopicRules rules = new TopicRules(config);
  private long ids;
  private final ConfigDecisions configs = new ConfigDecisions(config, this::nextId);
  private final TopicDecisions topics =
      new TopicDecisions(config, new PartitionDecisions(config, new Random(1)), this::nextId);
  private DefaultMinIsr defaults = new DefaultMinIsr(rules, configs);
  private ClusterImage image = ClusterImage.EMPTY;
  private boolean storesDefaults = true;

  private static Map<String, VersionRange> features(BrokerConfig node) {
    return BrokerFacts.withMinIsr(Features.supported(), node);
  }

  private void form(BrokerConfig first, int brokers, Map<String, VersionRange> features) {
    propose(BrokerDecisions.createCluster(image, "c", first).records());
    IntStream.rangeClosed(1, brokers).forEach(id -> register(id, features));
  }

  private void register(int id, Map<String, VersionRange> features) {
    propose(List.of(Images.broker(id, features)));
  }

  private void propose(List<MetadataRecord> records) {
    commit(records);
    defaults.onProposed(image, records);
    storeDefaults();
  }

  private void storeDefaults() {
    if (!storesDefaults) {
      return;
    }
    for (var next = defaults.next(image); !next.isEmpty(); next = defaults.next(image)) {
      commit(next);
    }
  }

  private void commit(List<MetadataRecord> records) {
    image = ImageUpdate.apply(image, image.metadataOffset() + 1, records).image();
    for (TopicImage topic : image.topicsByName().values()) {
      int ofLeader = minIsr(topic.name());
      assertEquals(ofLeader, rules.of(image, topic.name()).minIsr());
      for (PartitionImage state : topic.partitions()) {
        boolean commits = state.isr().size() >= Math.min(ofLeader, state.replicas().size());
        assertFalse(commits && !state.elr().isEmpty(), () -> ofLeader + " for " + state);
      }
    }
  }

  private BrokerConfig broker() {
    return config.under(image);
  }

  /** As a leader of any release reads it. */
  private int minIsr(String topic) {
    return TopicConfig.of(broker(), image.overrides(ConfigResource.topic(topic)))
        .get(TopicConfigs.MIN_INSYNC_REPLICAS);
  }

  private void create(String topic, int replicas) {
    create(new CreatableTopic().name(topic).numPartitions(1).replicationFactor((short) replicas));
  }

  private void create(CreatableTopic topic) {
    propose(topics.create(image, new CreateTopicsRequest().topics(List.of(topic))).records());
  }

  private PartitionImage state(String topic) {
    return image.topicsByName().get(topic).partitions().getFirst();
  }

  private void change(String topic, UnaryOperator<PartitionChange> how) {
    store(topic, how.apply(new PartitionChange(state(topic), rules.of(image, topic))).result());
  }

  private void store(String topic, Optional<PartitionImage> next) {
    next.ifPresent(
        state ->
            propose(
                List.of(ToRecord.partitionChange(image.topicsByName().get(topic).id(), 0, state))));
  }

  /** The leader and the first of the other replicas. */
  private void inSync(String topic, int count) {
    List<Integer> isr = new ArrayList<>(state(topic).replicas());
    isr.remove(Integer.valueOf(state(topic).leader()));
    isr.addFirst(state(topic).leader());
    List<Integer> first = List.copyOf(isr.subList(0, Math.min(count, isr.size())));
    change(topic, change -> change.withIsr(first, LeaderRecoveryState.RECOVERED));
  }

  private void move(String topic, List<Integer> target) {
    var change = new PartitionChange(state(topic), rules.of(image, topic));
    store(topic, ReassignmentDecisions.reassigned(state(topic), change, target));
  }

  private void alter(Alteration alteration) {
    propose(configs.alter(image, List.of(alteration), false).records());
  }

  private void set(ConfigResource resource, String name, String value) {
    alter(new Alteration.Change(resource, List.of(ConfigOp.of(name, (byte) 0, value))));
  }

  private void unset(String topic) {
    var delete = ConfigOp.of(KEY, (byte) 1, null);
    alter(new Alteration.Change(ConfigResource.topic(topic), List.of(delete)));
  }

  private List<Integer> minimaOfOneTwoAndThreeReplicas() {
    IntStream.rangeClosed(1, 3).forEach(replicas -> create("t" + replicas, replicas));
    return List.of(minIsr("t1"), minIsr("t2"), minIsr("t3"));
  }

  private UUID nextId() {
    return new UUID(7, ++ids);
  }

  @Test
  void topicHasAReplicaOnEachBrokerUpToThreeAlsoOnFencedOnes() {
    form(BrokerConfig.DEFAULTS, 0, UPGRADED);
    for (int brokers = 1; brokers <= 4; brokers++) {
      propose(List.of(Images.broker(brokers, UPGRADED).fenced(brokers > 1)));
      create("t" + brokers, -1);
      assertEquals(Math.min(brokers, 3), state("t" + brokers).replicas().size());
    }
  }

  @Test
  void cordonsAndRulesForTopicsLowerTheDefaultInsteadOfRefusingIt() {
    form(BrokerConfig.DEFAULTS, 3, UPGRADED);
    register(
        3,
        BrokerFacts.withDirectories(
            UPGRADED,
            List.of("/data"),
            BrokerConfig.DEFAULTS.get(BrokerLogKeys.CORDONED_LOG_DIRS)));
    set(ConfigResource.broker(3), "cordoned.log.dirs", "*");
    create("cordoned", -1);
    assertEquals(2, state("cordoned").replicas().size());
    set(ALL_BROKERS, "gofka.topic.policy.max.replication.factor", "1");
    create("limited", -1);
    assertEquals(1, state("limited").replicas().size());
  }

  @Test
  void minimumIsTwoFromThreeReplicasOnAndShowsAsADefault() {
    form(BrokerConfig.DEFAULTS, 3, UPGRADED);
    assertEquals(List.of(1, 1, 2), minimaOfOneTwoAndThreeReplicas());
    for (String name : List.of("t2", "t3")) {
      ConfigResource topic = ConfigResource.topic(name);
      ConfigEntry entry =
          ConfigDescriptions.describe(topic, image.overrides(topic), broker()).stream()
              .filter(it -> it.name().equals(KEY))
              .findFirst()
              .orElseThrow();
      var value = Optional.of(Integer.toString(minIsr(name)));
      assertEquals(value, entry.value());
      assertEquals(
          List.of(new ConfigEntry.Synonym(KEY, value, ConfigSource.DEFAULT_CONFIG)),
          entry.synonyms());
      assertEquals(ConfigSource.DEFAULT_CONFIG, entry.source());
    }
  }

  @Test
  void firstControllersValueHolds() {
    form(SAYS_ONE, 3, UPGRADED);
    assertEquals(List.of(1, 1, 1), minimaOfOneTwoAndThreeReplicas());
  }

  @Test
  void valueForAllBrokersHoldsAlsoIfItEqualsTheDefault() {
    form(BrokerConfig.DEFAULTS, 3, UPGRADED);
    assertEquals(List.of(1, 1, 2), minimaOfOneTwoAndThreeReplicas());
    set(ALL_BROKERS, KEY, "2");
    assertEquals(List.of(2, 2, 2), minimaOfOneTwoAndThreeReplicas());
  }

  @Test
  void oneThatIsSetBeforeTheThirdBrokerIsNeverRaised() {
    form(BrokerConfig.DEFAULTS, 2, UPGRADED);
    set(ALL_BROKERS, KEY, "1");
    register(3, UPGRADED);
    assertEquals(List.of(1, 1, 1), minimaOfOneTwoAndThreeReplicas());
  }

  @Test
  void changesOfOtherSettingsChooseNoMinimum() {
    form(BrokerConfig.DEFAULTS, 2, UPGRADED);
    set(ALL_BROKERS, "log.retention.ms", "1000");
    alter(new Alteration.Replacement(ALL_BROKERS, Map.of(KEY, "1")));
    register(3, UPGRADED);
    alter(new Alteration.Replacement(ALL_BROKERS, Map.of(KEY, "2")));
    assertEquals(List.of(1, 1, 2), minimaOfOneTwoAndThreeReplicas());
    var nothing = new Alteration.Replacement(ConfigResource.topic("t2"), Map.of());
    assertEquals(List.of(), configs.alter(image, List.of(nothing), false).records());
  }

  @Test
  void valueOfATopicHoldsUntilItIsRemoved() {
    form(BrokerConfig.DEFAULTS, 3, UPGRADED);
    create("t", 2);
    set(ConfigResource.topic("t"), KEY, "2");
    inSync("t", 1);
    assertEquals(1, state("t").elr().size());
    unset("t");
    assertEquals(1, minIsr("t"));

    set(ConfigResource.topic("t"), KEY, "1");
    move("t", List.of(1, 2, 3));
    inSync("t", 3);
    assertEquals(1, minIsr("t"));
    unset("t");
    assertEquals(2, minIsr("t"));
  }

  @Test
  void minimumFollowsTheReplicasWithoutStoppingWrites() {
    form(BrokerConfig.DEFAULTS, 3, UPGRADED);
    create("t", 1);
    move("t", List.of(1, 2, 3));
    assertEquals(1, minIsr("t"));
    inSync("t", 3);
    assertEquals(2, minIsr("t"));
    move("t", List.of(1, 2));
    assertEquals(1, minIsr("t"));
  }

  @Test
  void ruleForTopicsKeepsTheMinimumOfTwoReplicasAtTwo() {
    form(BrokerConfig.DEFAULTS, 3, UPGRADED);
    set(ALL_BROKERS, "gofka.topic.policy.min.insync.replicas", "2");
    create("t", 2);
    assertEquals(2, minIsr("t"));
  }

  @Test
  void storedOneIsRaisedWhenTheLastNodeIsUpgradedAndNoneSaysOne() {
    form(BrokerConfig.DEFAULTS, 3, EARLIER);
    registerController(EARLIER);
    register(1, UPGRADED);
    register(2, UPGRADED);
    assertEquals(List.of(1, 1, 1), minimaOfOneTwoAndThreeReplicas());
    register(3, UPGRADED);
    assertEquals(1, minIsr("t3"));
    registerController(features(SAYS_ONE));
    assertEquals(1, minIsr("t3"));
    register(3, features(SAYS_ONE));
    registerController(UPGRADED);
    assertEquals(1, minIsr("t3"));
    register(3, UPGRADED);
    assertEquals(List.of(1, 1, 2), minimaOfOneTwoAndThreeReplicas());
  }

  private void registerController(Map<String, VersionRange> features) {
    var controller =
        new ControllerImage(
            9, "n9", nextId(), List.of(), Optional.empty(), new TreeMap<>(features));
    propose(List.of(ToRecord.controller(controller)));
  }

  @Test
  void topicWithOneReplicaInSyncIsRaisedOnlyWhenASecondHasCaughtUp() {
    form(BrokerConfig.DEFAULTS, 3, EARLIER);
    create("t", 3);
    inSync("t", 1);
    IntStream.rangeClosed(1, 3).forEach(id -> register(id, UPGRADED));
    assertEquals(1, minIsr("t"));
    inSync("t", 2);
    assertEquals(2, minIsr("t"));
  }

  @Test
  void internalTopicsOfASingleNodeGetTheMinimumWhenTheyHaveGrown() {
    form(BrokerConfig.DEFAULTS, 1, UPGRADED);
    List<String> names =
        List.of(
            TopicImage.CONSUMER_OFFSETS,
            TopicImage.TRANSACTION_STATE,
            TopicImage.SHARE_GROUP_STATE,
            TopicImage.SCHEMAS);
    create(InternalTopics.schemasTopic(broker(), image));
    names.forEach(name -> create(InternalTopics.newTopic(name, broker(), image).numPartitions(1)));
    register(2, UPGRADED);
    register(3, UPGRADED);
    for (String name : names) {
      move(name, List.of(1, 2, 3));
      assertEquals(1, minIsr(name), name);
      inSync(name, 3);
      assertEquals(2, minIsr(name), name);
    }
  }

  @Test
  void moreTopicsThanFitIntoAnEntryKeepTheirMinimumThroughout() {
    form(BrokerConfig.DEFAULTS, 3, EARLIER);
    for (int i = 0; i <= RequestLimits.MAX_CHANGES_PER_REQUEST; i++) {
      image = Images.withTopic(image, "t" + i, 1, 1, 2);
    }
    IntStream.rangeClosed(1, 3).forEach(id -> commit(List.of(Images.broker(id, UPGRADED))));
    defaults.checkAll();
    int entries = 0;
    for (var next = defaults.next(image); !next.isEmpty(); next = defaults.next(image)) {
      commit(next);
      entries++;
      assertTrue(image.topicsByName().keySet().stream().allMatch(topic -> minIsr(topic) == 1));
    }
    assertEquals(2, entries);
    assertTrue(DefaultMinIsr.isInUse(image));
  }

  /**
   * A controller of 0.5.0 decides as ours does, but stores no defaults. Neither does a controller
   * that fails after a command's own entry.
   */
  @Test
  void controllersOfBothReleasesTakeTurns() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      image = ClusterImage.EMPTY;
      form(BrokerConfig.DEFAULTS, 4, EARLIER);
      for (int step = 0; step < 100; step++) {
        if (random.nextInt(8) == 0) {
          elect(random.nextBoolean());
        }
        randomStep(random);
      }
      elect(true);
      IntStream.rangeClosed(1, 4).forEach(id -> register(id, UPGRADED));
      for (String topic : image.topicsByName().keySet()) {
        unset(topic);
        inSync(topic, 4);
        int expected = state(topic).replicas().size() >= 3 ? 2 : 1;
        assertEquals(expected, minIsr(topic), "seed " + seed + ", " + state(topic));
      }
    }
  }

  private void elect(boolean isUpgraded) {
    storesDefaults = isUpgraded;
    defaults = new DefaultMinIsr(rules, configs);
    defaults.checkAll();
    storeDefaults();
  }

  private void randomStep(Random random) {
    String topic = "t" + random.nextInt(3);
    if (image.topic(topic).isEmpty()) {
      create(topic, 1 + random.nextInt(4));
      return;
    }
    switch (random.nextInt(8)) {
      case 0, 1 -> register(1 + random.nextInt(4), random.nextInt(8) == 0 ? EARLIER : UPGRADED);
      case 2 -> set(ConfigResource.topic(topic), KEY, Integer.toString(1 + random.nextInt(3)));
      case 3 -> unset(topic);
      case 4 -> {
        List<Integer> brokers = new ArrayList<>(List.of(1, 2, 3, 4));
        Collections.shuffle(brokers, random);
        move(topic, List.copyOf(brokers.subList(0, 1 + random.nextInt(4))));
      }
      default -> inSync(topic, 1 + random.nextInt(4));
    }
  }
}
