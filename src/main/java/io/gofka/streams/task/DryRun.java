package io.gofka.streams.task;

import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out whether a sampled record of another partition may reach an operator, by running the
 * functions on its way. It changes no state, and runs neither {@code peek} nor {@code mapAsync}.
 */
record DryRun(TaskContext task, Map<Node, Stage> stages, StoredRecord record) {
  /**
   * @param mayHaveMore further results may come, which only the record's own task can compute
   */
  private record Flow(List<Element<?, ?>> known, boolean mayHaveMore) {
    static final Flow NONE = new Flow(List.of(), false);

    boolean mayHaveAny() {
      return mayHaveMore || !known.isEmpty();
    }

    Flow plus(Flow other) {
      List<Element<?, ?>> all = new ArrayList<>(known);
      all.addAll(other.known);
      return new Flow(all, mayHaveMore || other.mayHaveMore);
    }
  }

  /** False only if the record is certain to reach none of these inputs. */
  boolean mayReach(List<Node.Input> inputs) {
    return inputs.stream().anyMatch(this::mayReach);
  }

  private boolean mayReach(Node.Input input) {
    try {
      return flowFrom(input.node()).mayHaveAny();
    } catch (OutOfMemoryError fatal) {
      throw fatal;
    } catch (Throwable failure) {
      if (CodecFailures.isOutage(failure)) {
        throw failure;
      }
      // Unless the policy drops the sampled record, its own task tries it until it succeeds.
      HandlerPolicy.End end = task.setup.policy().end();
      return end != HandlerPolicy.End.SKIP && end != HandlerPolicy.End.DEAD_LETTER;
    }
  }

  private Flow flowFrom(Node node) {
    if (node.source().isPresent()) {
      return read(node, node.source().get());
    }
    Flow in =
        node.inputs().stream()
            .filter(input -> !input.isLookup())
            .map(input -> flowFrom(input.node()))
            .reduce(Flow.NONE, Flow::plus);
    return switch (node.results()) {
      case UNCHANGED -> in;
      case COMPUTABLE ->
          new Flow(stages.get(node).resultsFor(in.known(), origin()), in.mayHaveMore());
      case UNKNOWN -> new Flow(List.of(), in.mayHaveAny());
    };
  }

  private Origin origin() {
    return new Origin(record.topic(), record.partition(), record.offset());
  }

  private <K, V> Flow read(Node reader, Source<K, V> source) {
    if (!source.topicName().equals(record.topic())) {
      return Flow.NONE;
    }
    StoredRecord read = PlacedCodec.withIdsInData(TimeHeader.removeFrom(record), source.topic());
    V value = Datum.valueOf(Datum.inputValue(read.value(), source.topic().value(), read.headers()));
    if (value == null) {
      return Flow.NONE;
    }
    Element<K, ?> element =
        new Element<>(
            Datum.inputKey(read.key(), source.topic().key(), read.headers()),
            reader.keepsTombstones() ? Optional.of(value) : value,
            source.timestamp().map(of -> Times.of(of.apply(value))).orElse(read.timestampMs()),
            read.headers());
    return new Flow(List.of(element), false);
  }
}
