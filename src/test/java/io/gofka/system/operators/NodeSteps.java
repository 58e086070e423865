package io.gofka.system.operators;

import io.gofka.system.operators.Step.Ending;
import io.gofka.system.process.Await;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/** Restarts nodes and moves replicas. A step returns false if it is skipped. */
final class NodeSteps {
  private final Deployment deployment;
  private final Site main;
  private final WriteSteps writes;

  NodeSteps(Deployment deployment, WriteSteps writes) {
    this.deployment = deployment;
    this.main = deployment.main;
    this.writes = writes;
  }

  boolean restart(Ending ending) {
    // A topic may allow the unclean election of a lagging replica, and the model expects no loss.
    main.awaitReplicas();
    main.end(ending);
    main.start();
    return true;
  }

  boolean failover(TopicModel topic, Step.Failover step) throws Exception {
    if (deployment.isAtSource(topic.name)
        || !main.acceptsWritesWithout(topic, main.node(step.node()))) {
      return false;
    }
    main.awaitReplicas(); // Otherwise the node may have the only in-sync replica.
    main.end(List.of(main.node(step.node())), step.ending());
    writes.write(main, topic, Step.Write.ordinary(topic.name));
    new TopicCheck(main, topic).run();
    main.start();
    electLeaders();
    return true;
  }

  boolean reassign(TopicModel topic, Step.Reassign step) throws Exception {
    int size = main.nodes.size();
    if (size == 1 || (deployment.isAtSource(topic.name) && !deployment.isMirrored(topic.name))) {
      return false;
    }
    List<Integer> replicas =
        IntStream.range(0, step.replicas())
            .mapToObj(i -> (step.leader() - 1 + i) % size + 1)
            .toList();
    Await.until(
        "all partitions exist",
        () -> main.partitions(topic.name).size() == topic.partitions().size());
    Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
    topic
        .partitions()
        .keySet()
        .forEach(it -> moves.put(it, Optional.of(new NewPartitionReassignment(replicas))));
    Site.request(() -> main.admin().alterPartitionReassignments(moves).all());
    main.awaitMetadata();
    Await.until(
        () -> "the reassignment ends; " + main.attempt("tiered " + topic.name),
        () -> main.admin().listPartitionReassignments().reassignments().get().isEmpty());
    topic.onReplicaAdded();
    main.awaitMetadata(); // The default of min.insync.replicas follows the number of replicas.
    topic.onConfigured(deployment.home(topic.name).settings(topic.name));
    electLeaders();
    return true;
  }

  boolean balance() {
    if (main.nodes.size() == 1) {
      return false;
    }
    main.awaitCommand("cluster balance", it -> it.exitCode() == 0);
    deployment.topics.values().forEach(TopicModel::onReplicaAdded);
    main.awaitMetadata();
    return true;
  }

  private void electLeaders() {
    main.awaitCommand("cluster elect-leaders --yes", it -> it.exitCode() == 0);
    main.awaitMetadata();
  }
}
