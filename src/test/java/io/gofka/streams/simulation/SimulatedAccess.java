package io.gofka.streams.simulation;

import io.gofka.client.Position;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.Violation;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Commits;
import io.gofka.streams.access.Member;
import io.gofka.streams.access.Reading;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.TopicShape;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The simulated cluster, as one process reaches it. */
final class SimulatedAccess implements ClusterAccess {
  private final SimulatedProcess process;
  private final SimulatedCluster cluster;
  private final List<SimulatedReading> readings = new ArrayList<>();
  private SimulatedMember member;
  private boolean isClosed;

  SimulatedAccess(SimulatedProcess process, SimulatedCluster cluster) {
    this.process = process;
    this.cluster = cluster;
  }

  @Override
  public Future<Map<String, TopicShape>> describe(Collection<String> topics) {
    List<String> names = List.copyOf(topics);
    return askAbout(names, () -> Future.succeededFuture(cluster.shapes(names)));
  }

  private <T> Future<T> askAbout(List<String> topics, Supplier<Future<T>> broker) {
    return process.ask(
        SimulatedProcess.Peer.LOGS,
        () -> cluster.denial(topics).map(Future::<T>failedFuture).orElseGet(broker));
  }

  @Override
  public Future<Void> create(String topic, int partitions, Map<String, String> settings) {
    return change("creates " + topic, () -> cluster.create(topic, partitions, settings));
  }

  @Override
  public Future<Map<TopicPartition, LogEnds>> ends(Collection<TopicPartition> partitions) {
    return ofLeaders(partitions, SimulatedLog::ends);
  }

  @Override
  public Future<Map<TopicPartition, Long>> offsetsAt(
      Position position, Collection<TopicPartition> partitions) {
    if (!position.equals(Position.earliest()) && !position.equals(Position.latest())) {
      throw new IllegalArgumentException("no instance of the simulation starts at " + position);
    }
    return ofLeaders(
        partitions,
        log ->
            position.equals(Position.earliest())
                ? log.ends().logStartOffset()
                : log.ends().lastStableOffset());
  }

  /** Each leader answers at its own time. */
  private <T> Future<Map<TopicPartition, T>> ofLeaders(
      Collection<TopicPartition> partitions, Function<SimulatedLog, T> question) {
    Map<TopicPartition, T> answers = new TreeMap<>();
    List<SimulatedLog> logs = partitions.stream().sorted().map(cluster::log).toList();
    return askAbout(
        partitions.stream().map(TopicPartition::topic).toList(),
        () ->
            Future.all(
                    logs.stream()
                        .map(
                            log ->
                                log.leader()
                                    .onSuccess(
                                        up -> answers.put(log.partition(), question.apply(log))))
                        .toList())
                .map(answers));
  }

  @Override
  public Future<Void> deleteRecordsBefore(Map<TopicPartition, Long> offsets) {
    Map<TopicPartition, Long> asked = new TreeMap<>(offsets);
    return change("deletes records", () -> asked.forEach(this::deleteBefore));
  }

  private void deleteBefore(TopicPartition partition, long offset) {
    if (!partition.topic().startsWith(cluster.application() + ".")
        || offset > cluster.offsets().decidedOffset(partition)) {
      throw new Violation(
          "only the committed part of a repartition topic is deleted", partition + "@" + offset);
    }
    cluster.log(partition).deleteBefore(offset);
  }

  @Override
  public Future<Map<TopicPartition, InputOffset>> committedOffsets(
      Collection<TopicPartition> partitions) {
    Set<TopicPartition> asked = Set.copyOf(partitions);
    return process.ask(SimulatedProcess.Peer.GROUP, () -> cluster.offsets().stable(asked));
  }

  @Override
  public Future<Map<TopicPartition, InputOffset>> recentOffsets(
      Collection<TopicPartition> partitions) {
    return committedOffsets(partitions);
  }

  @Override
  public Future<Void> send(List<EncodedRecord> records) {
    List<EncodedRecord> sent = List.copyOf(records);
    Runnable append = () -> sent.forEach(record -> cluster.logOf(record).append(record, null));
    return change("sends " + sent.size() + " records", append);
  }

  private Future<Void> change(String what, Runnable change) {
    return process.write(
        SimulatedProcess.Peer.LOGS,
        () -> {
          change.run();
          process.onEffect(what);
          return Future.succeededFuture();
        });
  }

  @Override
  public Reading read(Reading.Listener listener) {
    SimulatedReading reading = new SimulatedReading(process, cluster, listener);
    readings.add(reading);
    return reading;
  }

  @Override
  public Member join(Set<String> topics, Optional<String> instanceId, Member.Listener listener) {
    if (member != null || isClosed) {
      throw new Violation("an instance joins once, and not after its end", process.toString());
    }
    member = new SimulatedMember(process, cluster, topics, instanceId, listener);
    return member;
  }

  @Override
  public Commits commits(String transactionalId, Member ofGroup) {
    return new SimulatedCommits(process, cluster, transactionalId, (SimulatedMember) ofGroup);
  }

  @Override
  public Future<Void> close() {
    isClosed = true;
    readings.forEach(SimulatedReading::close);
    if (member != null) {
      member.close();
    }
    return Future.succeededFuture();
  }

  boolean isFormerOwner() {
    return member != null && member.isFormerOwner();
  }

  boolean isClosed() {
    return isClosed;
  }
}
