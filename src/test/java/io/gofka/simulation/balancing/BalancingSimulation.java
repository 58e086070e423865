package io.gofka.simulation.balancing;

import static io.gofka.platform.config.ConfigResource.ALL_BROKERS;
import static io.gofka.simulation.balancing.BalancingRules.require;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.BrokerDirectories;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.UnregisterBrokerRequest;
import io.gofka.simulation.balancing.ModelBroker.Decided;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A cluster that balances itself, second by second. For a while, brokers join, restart, fall silent
 * and die, disks fill, an operator interferes, and brokers act on outdated metadata with commands
 * that arrive late or twice. Then all that ends, and the cluster must come to rest. {@link
 * BalancingRules} has what must hold.
 */
public final class BalancingSimulation {
  private static final int TROUBLED_SECONDS = 700;
  private static final int MAX_SECONDS = 6_000;

  /** Longer than every wait of the balancer. */
  private static final int RESTING_SECONDS = 150;

  private static final int MAX_SECONDS_TO_CANCEL = 10;
  private static final List<String> SITUATIONS =
      List.of(
          "to replace",
          "to free",
          "share of the replicas",
          "share of the leaders",
          "more racks",
          "is back",
          "is dead",
          "is cordoned",
          "too full",
          "switched off",
          "max.dead.brokers",
          "other reassignments",
          "no other replica");

  private final Random random;
  private final ModelCluster cluster;
  private final BalancingRules rules;
  private final int racks;
  private final int secondsToCopy;
  private final SortedMap<Integer, ModelBroker> processes = new TreeMap<>();
  private final Map<Integer, ClusterImage> frozenViews = new HashMap<>();
  private final TreeMap<Integer, List<Runnable>> planned = new TreeMap<>();
  private final Map<String, Integer> reached = new TreeMap<>();
  private int second;
  private int lastBrokerId;
  private int lastStepSecond;
  private int delaysUntil;
  private int secondsCopying;

  private BalancingSimulation(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    cluster = new ModelCluster(seed);
    int maxDead = random.nextInt(4) == 0 ? 2 : 1;
    rules = new BalancingRules(cluster, maxDead);
    racks = pick(List.of(0, 0, 2, 3));
    secondsToCopy = pick(List.of(3, 8, 30));
    for (int brokers = 3 + random.nextInt(4); brokers > 0; brokers--) {
      start(++lastBrokerId);
    }
    for (int topics = 2 + random.nextInt(3); topics > 0; topics--) {
      createTopic("t" + topics);
    }
    cluster.set(ALL_BROKERS, "gofka.balance.settle.ms", BalancingRules.SETTLE_MS);
    cluster.set(ALL_BROKERS, "gofka.balance.dead.broker.ms", BalancingRules.DEAD_MS);
    cluster.set(ALL_BROKERS, "gofka.balance.max.dead.brokers", maxDead);
    cluster.set(ALL_BROKERS, "gofka.balance.max.partitions", 1 + random.nextInt(8));
    cluster.set(ALL_BROKERS, "gofka.balance.enable", true);
  }

  /** Returns how often the seed has reached which situation. */
  public static Map<String, Integer> run(long seed) {
    return new BalancingSimulation(seed).run();
  }

  static List<String> situations() {
    List<String> all = new ArrayList<>(SITUATIONS);
    all.addAll(List.of("refused", "two actors"));
    return all;
  }

  private Map<String, Integer> run() {
    while (second < TROUBLED_SECONDS
        || !planned.isEmpty()
        || second - lastStepSecond < RESTING_SECONDS) {
      second++;
      require(second < MAX_SECONDS, "doesn't come to rest");
      ClusterImage before = cluster.image();
      if (second < TROUBLED_SECONDS) {
        maybeTrouble();
      }
      while (!planned.isEmpty() && planned.firstKey() <= second) {
        planned.pollFirstEntry().getValue().forEach(Runnable::run);
      }
      replicate();
      balance();
      if (cluster.image().metadataOffset() != before.metadataOffset()) {
        lastStepSecond = second;
      }
    }
    rules.checkAtRest();
    return reached;
  }

  private long nowMs() {
    return second * 1_000L;
  }

  private void after(int seconds, Runnable action) {
    planned.computeIfAbsent(second + seconds, first -> new ArrayList<>()).add(action);
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private List<Integer> someBrokers(int count) {
    List<Integer> ids = new ArrayList<>(cluster.activeBrokers());
    Collections.shuffle(ids, random);
    return List.copyOf(ids.subList(0, Math.min(count, ids.size())));
  }

  private void createTopic(String name) {
    // The controller refuses replicas on a cordoned broker, and a topic needs enough brokers.
    if (BrokerDirectories.openBrokers(cluster.image()).size() < cluster.image().brokers().size()) {
      return;
    }
    int factor = pick(List.of(1, 2, 2, 3, 3, 3));
    List<List<Integer>> replicas = new ArrayList<>();
    for (int partitions = 2 + random.nextInt(8); partitions > 0; partitions--) {
      replicas.add(someBrokers(factor));
    }
    cluster.createTopic(name, replicas, 0);
    for (int index = 0; index < replicas.size(); index++) {
      cluster.setSize(new TopicPartition(name, index), random.nextInt(9_000));
    }
    cluster.set(ConfigResource.topic(name), "min.insync.replicas", 1 + random.nextInt(3));
  }

  // ---- Replication and balancing

  private void replicate() {
    cluster
        .partitions()
        .forEach(
            (partition, state) -> {
              for (int id : cluster.behind(partition)) {
                int seconds = state.addingReplicas().contains(id) ? secondsToCopy : 4;
                if (random.nextInt(seconds) == 0) {
                  catchUp(partition, id);
                }
                lastStepSecond = second;
              }
            });
  }

  private void catchUp(TopicPartition partition, int id) {
    if (cluster.behind(partition).contains(id)) {
      PartitionImage before = cluster.state(partition);
      cluster.setInSync(partition, id, true);
      rules.checkCatchUp(partition, before);
    }
  }

  private void balance() {
    processes.forEach(
        (id, broker) ->
            broker
                .round(frozenViews.getOrDefault(id, cluster.image()), cluster::disks, nowMs())
                .ifPresent(decided -> send(broker, decided)));
    if (processes.values().stream().filter(ModelBroker::acts).count() > 1) {
      reach("two actors");
    }
    // A balancer with old metadata or delayed commands can't cancel in time.
    boolean isPrompt = frozenViews.isEmpty() && second > delaysUntil;
    secondsCopying = isPrompt && rules.copiesDuringARestart(nowMs()) ? secondsCopying + 1 : 0;
    require(secondsCopying <= MAX_SECONDS_TO_CANCEL, "goes on moving while a broker is down");
  }

  private void send(ModelBroker sender, Decided decided) {
    if (second > delaysUntil) {
      deliver(sender, decided);
    } else {
      for (int copies = random.nextInt(3); copies > 0; copies--) {
        after(1 + random.nextInt(15), () -> deliver(sender, decided));
      }
      sender.onFailed();
    }
  }

  private void deliver(ModelBroker sender, Decided decided) {
    ClusterImage before = cluster.image();
    Set<TopicPartition> operatorMoves = rules.operatorMoves();
    try {
      cluster.ask(Commands.BALANCE_STEP, decided.step());
    } catch (ApiException refused) {
      require(
          refused.errorCode() == ErrorCode.INVALID_UPDATE_VERSION
              && decided.view().metadataOffset() < before.metadataOffset(),
          "sent what the controller refuses: %s",
          refused);
      reach("refused");
      sender.onFailed();
      return;
    }
    trace(decided.step().brokerId() + ": " + decided.step().event());
    rules.checkStep(decided, before, operatorMoves, nowMs());
    SITUATIONS.stream().filter(decided.step().event()::contains).forEach(this::reach);
  }

  private void reach(String situation) {
    reached.merge(situation, 1, Integer::sum);
  }

  private void trace(String line) {
    if (Seeds.isReplay()) {
      System.out.println(second + " s  " + line);
    }
  }

  // ---- Trouble

  /** Trouble is likelier during moves, where it can do most harm. */
  private void maybeTrouble() {
    boolean isMoving = !BalancingImage.in(cluster.image()).moves().isEmpty();
    if (random.nextInt(isMoving ? 20 : 70) != 0 || cluster.activeBrokers().isEmpty()) {
      return;
    }
    int id = pick(cluster.activeBrokers());
    int kind = random.nextInt(17);
    trace("trouble " + kind + " with broker " + id);
    switch (kind) {
      case 0, 1 -> start(++lastBrokerId);
      case 2 -> rollingRestart();
      case 3 -> die(id);
      case 4 -> stopFor(id, 50 + random.nextInt(60));
      case 5 -> someBrokers(2 + random.nextInt(2)).forEach(it -> stopFor(it, 100));
      case 6 -> fallSilent(pick(List.of(id, cluster.activeBrokers().get(0))));
      case 7 -> cluster.setOtherBytes(id, random.nextInt(90_000));
      case 8 -> fillTheTargetOfAMove();
      case 9 -> freezeView(cluster.activeBrokers().get(0), 5 + random.nextInt(60));
      case 10 -> delaysUntil = second + 60;
      case 11 -> reassignByHand();
      case 12 -> cordon(id);
      case 13 -> switchOff();
      case 14 -> fallBehind();
      case 15 -> createTopic("later" + second);
      default -> loseAReplicaAtTheEndOfAMove();
    }
    if (kind == 9 || kind == 10) { // Something must change that the balancer doesn't know of.
      after(1 + random.nextInt(20), pick(List.of(this::reassignByHand, () -> stopFor(id, 5))));
    }
  }

  private void start(int id) {
    if (!processes.containsKey(id)) {
      Optional<String> rack = racks == 0 ? Optional.empty() : Optional.of("r" + id % racks);
      if (random.nextInt(3) == 0) {
        cluster.startAfterCrash(id, rack);
      } else {
        cluster.start(id, rack);
      }
      processes.put(id, new ModelBroker(id));
      rules.onBrokerChange(id, true, nowMs());
      trace("broker " + id + " starts");
    }
  }

  /** Returns whether it was running. */
  private boolean stop(int id) {
    if (processes.remove(id) == null) {
      return false;
    }
    boolean wasActive = cluster.image().isActive(id);
    cluster.setFenced(id, true);
    if (wasActive) {
      rules.onBrokerChange(id, true, nowMs());
    }
    trace("broker " + id + " stops");
    return true;
  }

  private void stopFor(int id, int seconds) {
    if (stop(id)) {
      after(seconds, () -> start(id));
    }
  }

  private void die(int id) {
    if (stop(id) && random.nextInt(4) == 0) {
      after(
          random.nextInt(100),
          () ->
              cluster.ask(Commands.UNREGISTER_BROKER, new UnregisterBrokerRequest().brokerId(id)));
    }
  }

  private void rollingRestart() {
    int at = 0;
    for (int id : someBrokers(Integer.MAX_VALUE)) {
      int downSeconds = 2 + random.nextInt(40);
      after(at, () -> stopFor(id, downSeconds));
      at += downSeconds + 5 + random.nextInt(12);
    }
  }

  /** The process goes on with the metadata that it has, and may think that it still acts. */
  private void fallSilent(int id) {
    int seconds = 2 + random.nextInt(90);
    ModelBroker process = processes.get(id);
    freezeView(id, seconds);
    cluster.setFenced(id, true);
    rules.onBrokerChange(id, false, nowMs());
    after(
        seconds,
        () -> {
          if (process.equals(processes.get(id))) {
            cluster.setFenced(id, false);
            rules.onBrokerChange(id, false, nowMs());
          }
        });
  }

  private void freezeView(int id, int seconds) {
    frozenViews.putIfAbsent(id, cluster.image());
    after(seconds, () -> frozenViews.remove(id));
  }

  private void cordon(int id) {
    cluster.setCordoned(id, true);
    after(
        10 + random.nextInt(150),
        () -> cluster.image().broker(id).ifPresent(it -> cluster.setCordoned(id, false)));
  }

  private void switchOff() {
    cluster.set(ALL_BROKERS, "gofka.balance.enable", false);
    if (random.nextInt(5) != 0) {
      after(1 + random.nextInt(40), () -> cluster.set(ALL_BROKERS, "gofka.balance.enable", true));
    }
  }

  /** A partition that is being moved, if there is any. */
  private TopicPartition somePartition() {
    List<TopicPartition> all = List.copyOf(cluster.partitions().keySet());
    List<TopicPartition> moving =
        all.stream().filter(it -> cluster.state(it).isReassigning()).toList();
    return pick(moving.isEmpty() || random.nextInt(4) == 0 ? all : moving);
  }

  private void fillTheTargetOfAMove() {
    for (int id : cluster.state(somePartition()).addingReplicas()) {
      cluster.setOtherBytes(id, 85_000);
    }
  }

  private void fallBehind() {
    TopicPartition partition = somePartition();
    PartitionImage state = cluster.state(partition);
    int id = pick(state.replicas());
    if (state.hasLeader() && id != state.leader()) {
      cluster.setInSync(partition, id, false);
    }
  }

  /** The new replica catches up before the balancer has heard of the death. */
  private void loseAReplicaAtTheEndOfAMove() {
    TopicPartition partition = somePartition();
    PartitionImage state = cluster.state(partition);
    die(pick(state.replicas()));
    state.addingReplicas().forEach(id -> catchUp(partition, id));
  }

  /** As Kafka's tool does it: first the throttle, then the reassignment or its cancellation. */
  private void reassignByHand() {
    TopicPartition partition = somePartition();
    PartitionImage state = cluster.state(partition);
    List<Integer> target =
        random.nextInt(4) == 0
            ? BalancingImage.targetOf(state)
            : someBrokers(state.replicationFactor());
    // The controller refuses a throttle for a broker that is not registered.
    if (target.size() < state.replicationFactor()
        || !cluster.image().brokers().keySet().containsAll(target)) {
      return;
    }
    if (random.nextBoolean()) {
      ConfigResource topic = ConfigResource.topic(partition.topic());
      String list = partition.partition() + ":" + target.get(0);
      throttleByHand(topic, BalancingRules.LEADER_LIST, list);
      throttleByHand(topic, BalancingRules.FOLLOWER_LIST, list);
      throttleByHand(
          pick(List.of(ALL_BROKERS, ConfigResource.broker(target.get(0)))),
          BalancingRules.RATE,
          "1000");
    }
    boolean cancels = state.isReassigning() && random.nextInt(3) == 0;
    if (cluster.reassign(partition, cancels ? Optional.empty() : Optional.of(target))) {
      trace("the operator " + (cancels ? "cancels " : "moves to " + target + " ") + partition);
      rules.onOperatorMove(partition);
    }
  }

  private void throttleByHand(ConfigResource resource, String key, String value) {
    cluster.set(resource, key, value);
    rules.onOperatorSetting(resource, key, value);
  }
}
