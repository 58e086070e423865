package io.gofka.system.operators;

import io.gofka.system.operators.PartitionModel.Content;
import io.gofka.system.operators.Step.DiskPart;
import io.gofka.system.operators.Step.Ending;
import io.gofka.system.operators.Step.Fault;
import io.gofka.system.operators.Step.Moment;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Damages disks, and judges the cluster by what is left on them. A step returns false if it is
 * skipped.
 *
 * <p>A partition must serve all its records if the fault spares an in-sync replica, and the cluster
 * can tell which replica that is. Any other partition is <em>at risk</em>: each record that is left
 * on a disk must be served or set aside. A partition may wait only until all nodes run.
 */
final class DiskSteps {
  /** A partition at risk, with its offsets before the fault. */
  private record AtRisk(TopicModel topic, TopicPartition id, long endOffset, long uploadedEnd) {}

  private static final String LOST_VOTE =
      "The metadata directory of \\S+ was emptied|The quorum knows \\S+ with the metadata directory";

  private final Deployment deployment;
  private final Site main;
  private final WriteSteps writes;
  private final DiskFaults faults = new DiskFaults();

  DiskSteps(Deployment deployment, WriteSteps writes) {
    this.deployment = deployment;
    this.main = deployment.main;
    this.writes = writes;
  }

  boolean snapshot() {
    main.nodes.forEach(faults::snapshot);
    return true;
  }

  /** A snapshot from before a restore, a recovery or a new vote belongs to another quorum. */
  void discardSnapshots() {
    faults.discardSnapshots();
  }

  boolean damage(TopicModel topic, Step.DamageDisk step) throws Exception {
    if (!isPossible(step)) {
      return false;
    }
    Fault fault = step.fault();
    Broker first = main.node(step.node());
    List<Broker> victims =
        fault.swaps() ? List.of(first, main.node(step.node() + 1)) : List.of(first);
    Broker previous = main.node(step.node() - 1);

    // The model must know which replicas are whole. ANOTHER_IS_BEHIND makes a replica lag.
    main.awaitReplicas();
    List<AtRisk> atRisk = atRisk(topic, step, victims);
    if (step.moment() == Moment.ANOTHER_IS_BEHIND && canFallBehind(topic, previous)) {
      atRisk = fallBehind(topic, step, victims, atRisk);
    }
    takeDown(step.moment(), victims);
    faults.apply(fault, victims, topic);
    Map<TopicPartition, Set<String>> left = new HashMap<>();
    atRisk.forEach(it -> left.put(it.id, DiskRecords.anywhere(main, it.id)));
    if (!atRisk.isEmpty()) {
      main.allowInLog("though they were committed up to");
    }
    bringUp(step, victims);
    deployment.topics.values().forEach(TopicModel::onReplicaAdded);

    Set<TopicModel> incomplete = new LinkedHashSet<>();
    for (AtRisk partition : atRisk) {
      if (!judge(partition, left.get(partition.id))) {
        incomplete.add(partition.topic);
      }
    }
    for (TopicModel each : incomplete) {
      createAgain(each);
    }
    return true;
  }

  /** What a single node does without its disk is a restore, from the bucket or from a backup. */
  private boolean isPossible(Step.DamageDisk step) {
    Fault fault = step.fault();
    return (main.nodes.size() > 1 || (fault.part == DiskPart.TOPIC_FOLDERS && !fault.swaps()))
        && (!fault.rollsBack() || faults.hasSnapshot(main.node(step.node())));
  }

  private boolean canFallBehind(TopicModel topic, Broker node) throws Exception {
    return !deployment.isAtSource(topic.name) && main.acceptsWritesWithout(topic, node);
  }

  /** Returns the partitions at risk after a write that the previous node has missed. */
  private List<AtRisk> fallBehind(
      TopicModel topic, Step.DamageDisk step, List<Broker> victims, List<AtRisk> before)
      throws Exception {
    Broker behind = main.node(step.node() - 1);
    main.end(List.of(behind), Ending.KILL);
    writes.write(main, topic, Step.Write.ordinary(topic.name));
    List<Broker> incomplete = new ArrayList<>(victims);
    incomplete.add(behind);
    List<AtRisk> atRisk = new ArrayList<>(before);
    atRisk.removeIf(it -> it.topic == topic);
    atRisk.addAll(partitionsAtRisk(topic, step, incomplete));
    return atRisk;
  }

  private List<AtRisk> atRisk(TopicModel topic, Step.DamageDisk step, List<Broker> victims)
      throws Exception {
    List<AtRisk> atRisk = new ArrayList<>();
    for (TopicModel each : deployment.mainTopics()) {
      if (each == topic || step.fault().part != DiskPart.TOPIC_FOLDERS) {
        atRisk.addAll(partitionsAtRisk(each, step, victims));
      }
    }
    return atRisk;
  }

  private List<AtRisk> partitionsAtRisk(
      TopicModel topic, Step.DamageDisk step, List<Broker> incomplete) throws Exception {
    List<AtRisk> atRisk = new ArrayList<>();
    for (var partition : main.partitions(topic.name)) {
      boolean hasWholeReplica =
          partition.replicas().stream().anyMatch(it -> !incomplete.contains(main.node(it.id())));
      if (!hasWholeReplica || !isEvident(step) || topic.settings().electsUncleanly()) {
        var id = new TopicPartition(topic.name, partition.partition());
        long uploadedEnd =
            topic.settings().isTiered() ? main.offset(id, OffsetSpec.latestTiered()) + 1 : 0;
        atRisk.add(new AtRisk(topic, id, main.offset(id, OffsetSpec.latest()), uploadedEnd));
      }
    }
    return atRisk;
  }

  /**
   * Whether the cluster can know of the fault before it has seen the other replicas. After a crash,
   * the stored high watermarks lag, so a shorter log may look whole. So may a snapshot.
   */
  private static boolean isEvident(Step.DamageDisk step) {
    return switch (step.fault()) {
      case LOSE_DISK, LOSE_LOG_DIRECTORY, SWAP_LOG_DIRECTORIES -> true;
      case ROLL_BACK_DISK, ROLL_BACK_LOG_DIRECTORY -> step.moment() == Moment.OTHERS_RUN;
      case LOSE_FOLDERS, ROLL_BACK_FOLDERS ->
          step.moment() == Moment.OTHERS_RUN || step.moment() == Moment.STOPPED_LAST;
      case SWAP_FOLDERS -> step.moment() == Moment.STOPPED_LAST;
    };
  }

  private void takeDown(Moment moment, List<Broker> victims) {
    switch (moment) {
      case OTHERS_RUN -> main.end(victims, Ending.KILL);
      case ALL_KILLED, ANOTHER_IS_BEHIND -> main.end(Ending.KILL);
      case STOPPED_LAST -> {
        others(victims).forEach(node -> main.end(List.of(node), Ending.STOP));
        main.end(Ending.STOP);
      }
      case DURING_ELECTIONS -> {
        main.end(Ending.KILL);
        main.nodes.forEach(Broker::launch);
        victims.get(0).awaitReady();
        main.end(Ending.KILL);
      }
    }
  }

  private void bringUp(Step.DamageDisk step, List<Broker> victims) {
    // Raft allows no majority with a voter that has forgotten entries.
    boolean startsLast = step.startsLast() || step.fault() == Fault.ROLL_BACK_DISK;
    if (startsLast && main.nodes.size() > 1) {
      Site.launch(others(victims.subList(0, 1)));
    }
    main.start();
    if (step.fault() == Fault.LOSE_DISK) {
      main.allowInLog(LOST_VOTE);
      renewVote(step.node());
      discardSnapshots();
    }
  }

  /** A command is repeated, because an election may leave its outcome unknown. */
  private void renewVote(int id) {
    main.awaitCommand("cluster remove-controller " + id, it -> !main.hasVote(id));
    main.awaitCommand("cluster add-controller " + id, it -> main.hasVote(id));
    main.awaitMetadata();
  }

  private List<Broker> others(List<Broker> some) {
    return main.nodes.stream().filter(it -> !some.contains(it)).toList();
  }

  /** Returns whether the partition is as it was before the fault. */
  private boolean judge(AtRisk partition, Set<String> left) throws Exception {
    PartitionModel model = partition.topic.partitions().get(partition.id);
    List<Content> served = new ArrayList<>();
    // Retention may overtake a pass.
    Await.until(
        "a whole pass over " + partition.id,
        () -> {
          served.addAll(new TopicCheck(main, partition.topic).readWhatIsLeft(partition.id));
          return true;
        });
    partition.topic.allowCleanup();
    model.checkAfterLoss(
        served, DiskRecords.setAside(main, partition.id), left, partition.uploadedEnd);
    return model.required().allMatch(served::contains)
        && main.offset(partition.id, OffsetSpec.latest()) >= partition.endOffset
        && main.offset(partition.id, OffsetSpec.earliest()) >= model.deletedBefore();
  }

  /** The docs promise nothing about the transactions and deletions of a log that lacks its end. */
  private void createAgain(TopicModel topic) throws Exception {
    System.out.println("          " + topic.name + " has lost records, and is created again");
    writes.endTransaction(false);
    int partitions = topic.partitions().size();
    var empty = new TopicModel(topic.name, partitions, topic.settings());
    writes.write(main, empty.copy(), Step.Write.ordinary(topic.name)); // It must accept writes.
    Map<String, String> settings = main.ownSettings(Site.topic(topic.name));
    main.deleteTopic(topic.name);
    main.createTopic(topic.name, partitions, settings);
    empty.onConfigured(main.settings(topic.name));
    deployment.topics.put(topic.name, empty);
  }
}
