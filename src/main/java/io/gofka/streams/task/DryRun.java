package io.gofka.streams.task;

import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.operator.Times;
import io.gofka.streams.state.StoreException;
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
record DryRun(Map<Node, Stage> stages, StoredRecord record) {
  /** Ordered by certainty. */
  enum Reach {
    NO,
    /** A filter decides by a value that only the record's own task can compute. */
    PERHAPS,
    YES
  }

  /**
   * @param unknown whether further results come, whose values aren't known
   */
  private record Flow(List<Element<?, ?>> known, Reach unknown) {
    static final Flow NONE = new Flow(List.of(), Reach.NO);

    Reach reach() {
      return known.isEmpty() ? unknown : Reach.YES;
    }

    Flow plus(Flow other) {
      List<Element<?, ?>> all = new ArrayList<>(known);
      all.addAll(other.known);
      return new Flow(all, unknown.compareTo(other.unknown) > 0 ? unknown : other.unknown);
    }
  }

  Reach reach(Node.Input input) {
    try {
      return flowFrom(input.node()).reach();
    } catch (RuntimeException failure) {
      if (failure instanceof StoreException || CodecFailures.isOutage(failure)) {
        throw failure;
      }
      return Reach.PERHAPS; // The failure policy applies when its task reads it.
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
    Flow out =
        switch (node.results()) {
          case UNCHANGED -> in;
          case COMPUTABLE ->
              new Flow(stages.get(node).resultsFor(in.known(), origin()), in.unknown());
          case UNKNOWN -> new Flow(List.of(), in.reach());
        };
    return node.filters() && out.unknown() == Reach.YES
        ? new Flow(out.known(), Reach.PERHAPS)
        : out;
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
