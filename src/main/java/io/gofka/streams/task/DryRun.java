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
 * Finds out whether a sampled record of another partition reaches an operator, by running the
 * functions on its way. It changes no state, and runs neither {@code peek} nor {@code mapAsync}.
 */
record DryRun(Map<Node, Stage> stages, HandlerPolicy policy, StoredRecord record) {
  /**
   * @param hasUnknown whether further results may come, which only the record's own task can
   *     compute
   */
  private record Flow(List<Element<?, ?>> known, boolean hasUnknown) {
    static final Flow NONE = new Flow(List.of(), false);

    boolean hasAny() {
      return hasUnknown || !known.isEmpty();
    }

    Flow plus(Flow other) {
      List<Element<?, ?>> all = new ArrayList<>(known);
      all.addAll(other.known);
      return new Flow(all, hasUnknown || other.hasUnknown);
    }
  }

  boolean mayReach(Node.Input input) {
    try {
      return flowFrom(input.node()).hasAny();
    } catch (OutOfMemoryError fatal) {
      throw fatal;
    } catch (Throwable failure) {
      if (CodecFailures.isOutage(failure)) {
        throw failure;
      }
      // The current record is not at fault. Unless the policy drops the sampled record, its own
      // task
      // tries it until it succeeds.
      return policy.end() != HandlerPolicy.End.SKIP
          && policy.end() != HandlerPolicy.End.DEAD_LETTER;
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
          new Flow(stages.get(node).resultsFor(in.known(), origin()), in.hasUnknown());
      case UNKNOWN -> new Flow(List.of(), in.hasAny());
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
