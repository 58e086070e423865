package io.gofka.streams.instance;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.operator.Times;
import io.gofka.streams.task.InputBounds;
import io.gofka.streams.task.OutputTime;
import io.gofka.streams.task.TaskEffect;
import io.gofka.streams.topology.TimedOutputs;
import io.gofka.streams.topology.Topology;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The time that an instance shares through {@code APP.streams}: with its {@link Writers}, with the
 * readers of its {@link OutputFloors}, and with whoever declares its input complete. It makes the
 * {@link InputBounds} for the tasks.
 */
final class SharedTime implements StatusFeed.Listener {
  private static final long TICK_MS = 1_000;

  private final Scope scope;
  private final ClusterAccess access;
  private final Topics topics;
  private final Warnings warnings;
  private final List<String> inputs;
  private final StatusFeed own;
  private final Writers writers;
  private final OutputFloors floors;
  private InputBounds bounds = InputBounds.NONE;
  private boolean isChecking;
  private long refusedMs = Times.NONE;

  SharedTime(Scope scope, ClusterAccess access, Topics topics, Warnings warnings) {
    Topology topology = topics.layout().topology();
    this.scope = scope;
    this.access = access;
    this.topics = topics;
    this.warnings = warnings;
    this.inputs = topology.inputsWithTime();
    this.own =
        new StatusFeed(
            topology.name(), Set.copyOf(inputs), scope, new Readers(scope, access), this);
    this.writers = new Writers(scope, access, topics, warnings, own);
    this.floors = new OutputFloors(scope, access, topics, warnings, own, writers);
  }

  void start() {
    if (!inputs.isEmpty()) {
      follow();
      floors.onTick();
      scope.every(TICK_MS, this::onTick);
    }
  }

  private void follow() {
    scope.ask(() -> access.ends(partitions()), ends -> own.follow(ends.get(own.partition)));
  }

  /** Those whose ends {@link #whenKnown} needs. */
  List<TopicPartition> partitions() {
    return inputs.isEmpty() ? List.of() : List.of(own.partition);
  }

  /**
   * Waits until {@link #bounds} has the writers that a task's former owners have noted.
   *
   * @param ends asked for after the task's offsets
   */
  void whenKnown(Map<TopicPartition, LogEnds> ends, Scope during, Runnable next) {
    own.whenAt(inputs.isEmpty() ? 0 : ends.get(own.partition).highWatermark(), during, next);
  }

  InputBounds bounds() {
    return bounds;
  }

  OutputFloors floors() {
    return floors;
  }

  /** See {@link Writers#areNoted}. */
  boolean maySeal() {
    return writers.areNoted();
  }

  void onHeader(TaskEffect.HeaderRead read) {
    if (writers.onHeader(read.topic(), read.header())) {
      renewBounds(bounds.check());
    }
  }

  @Override
  public void onRecords() {
    writers.onNotes();
    floors.onPublished();
    renewBounds(bounds.check());
  }

  @Override
  public void onGap() {
    scope.later(TICK_MS, this::follow);
  }

  @Override
  public void onFailure(Throwable cause) {
    scope.stopInstance(cause);
  }

  private void onTick() {
    writers.onTick();
    floors.onTick();
    renewBounds(bounds.check());
    maybeCheck();
    if (refusedMs != own.read().refusedCompleteMs()) {
      refusedMs = own.read().refusedCompleteMs();
      Optional.of(refusedMs).filter(ms -> ms != Times.NONE).ifPresent(this::warnOfRefusal);
    }
  }

  private void warnOfRefusal(long untilMs) {
    warnings.warnNow(
        "The input has been declared complete until %s, which is ahead of the wall clock and is ignored. Check the clocks, and declare an earlier time"
            .formatted(Instant.ofEpochMilli(untilMs)));
  }

  private void renewBounds(InputBounds.Check check) {
    var next = new InputBounds(writers.counted(), check);
    bounds = next.equals(bounds) ? bounds : next;
  }

  /** By input. An input that this application writes is complete only with those results. */
  private Map<String, Long> completeMs() {
    long declaredMs = own.read().completeMs();
    if (declaredMs == Times.NONE) {
      return Map.of();
    }
    TimedOutputs outputs = topics.layout().topology().outputs();
    Map<String, Long> completeMs = new HashMap<>();
    for (String input : inputs) {
      Optional<OutputTime> written = floors.floor(input).filter(any -> !outputs.isInCycle(input));
      completeMs.put(
          input, Math.min(declaredMs, written.map(OutputTime::completeMs).orElse(declaredMs)));
    }
    return completeMs;
  }

  /**
   * The records that a time covers were written before it became known, so they are below the high
   * watermarks that are asked for afterwards. A fetch can show an older high watermark after an
   * election, so fetches don't do.
   */
  private void maybeCheck() {
    Map<String, Map<String, OutputTime>> times = writers.times();
    Map<String, Long> completeMs = completeMs();
    List<TopicPartition> partitions =
        topics.partitionsOf(completeMs.isEmpty() ? times.keySet() : inputs);
    InputBounds.Check last = bounds.check();
    boolean isKnown =
        last.times().equals(times)
            && last.completeMs().equals(completeMs)
            && last.endOffsets().keySet().containsAll(partitions);
    if (!isChecking && !isKnown && !partitions.isEmpty()) {
      isChecking = true;
      scope.ask(
          () -> access.ends(partitions),
          ends -> {
            isChecking = false;
            Map<TopicPartition, Long> endOffsets = new HashMap<>();
            ends.forEach((partition, log) -> endOffsets.put(partition, log.highWatermark()));
            renewBounds(new InputBounds.Check(times, completeMs, endOffsets));
          });
    }
  }
}
