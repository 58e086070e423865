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
record DryRun(TaskContext task, Map<Node, Stage> stages, StoredRecord record) {
  /** In the order of certainty. */
  enum Reach {
    NO,
    /** Only the record's own task can tell. */
    PERHAPS,
    YES;

    Reach or(Reach other) {
      return compareTo(other) > 0 ? this : other;
    }

    Reach and(Reach other) {
      return compareTo(other) < 0 ? this : other;
    }
  }

  /**
   * @param unknown whether further results come, which only the record's own task can compute
   */
  private record Flow(List<Element<?, ?>> known, Reach unknown) {
    static final Flow NONE = new Flow(List.of(), Reach.NO);

    Reach reach() {
      return known.isEmpty() ? unknown : Reach.YES;
    }

    Flow plus(Flow other) {
      List<Element<?, ?>> all = new ArrayList<>(known);
      all.addAll(other.known);
      return new Flow(all, unknown.or(other.unknown));
    }
  }

  /** Whether the record reaches any of these inputs. */
  Reach reach(List<Node.Input> inputs) {
    return inputs.stream().map(this::reach).reduce(Reach.NO, Reach::or);
  }

  private Reach reach(Node.Input input) {
    try {
      return flowFrom(input.node()).reach();
    } catch (OutOfMemoryError fatal) {
      throw fatal;
    } catch (Throwable failure) {
      if (CodecFailures.isOutage(failure)) {
        throw failure;
      }
      // Unless the policy drops the sampled record, its own task tries it until it succeeds.
      HandlerPolicy.End end = task.setup.policy().end();
      return end == HandlerPolicy.End.SKIP || end == HandlerPolicy.End.DEAD_LETTER
          ? Reach.NO
          : Reach.PERHAPS;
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
          new Flow(
              stages.get(node).resultsFor(in.known(), origin()), in.unknown().and(Reach.PERHAPS));
      case UNKNOWN ->
          new Flow(
              List.of(),
              task.layout().topology().placement().changesRowForEachRecord(node)
                  ? in.reach()
                  : in.reach().and(Reach.PERHAPS));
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
    return new Flow(List.of(element), Reach.NO);
  }
}
