package io.gofka.streams.topology;

import io.gofka.streams.operator.Operator;
import io.gofka.streams.operator.OperatorContext;
import io.gofka.streams.operator.TopicReader;
import java.util.List;
import java.util.Optional;

/**
 * How an application reads a user's topic. Its stream and its table share one node, and so one
 * offset. The first use gets the first output.
 */
final class TopicUses {
  private final Source<?, ?> first;
  private final Node node;
  private boolean isShared;
  private boolean keepsTombstones;

  TopicUses(Description app, Source<?, ?> first) {
    this.first = first;
    this.node = app.add(first.name(), List.of(), this::operator);
    node.source = first;
  }

  private Operator<?, ?> operator(OperatorContext context) {
    if (!isShared && !keepsTombstones) {
      return context::emit;
    }
    int streamOutput = first.kind() == Source.Kind.STREAM ? 0 : 1;
    return new TopicReader<>(context, 1 - streamOutput, streamOutput, keepsTombstones);
  }

  Node.Input firstOutput() {
    return node.output(0);
  }

  void keepTombstones() {
    keepsTombstones = true;
    node.takesUpdates = true;
  }

  /**
   * @throws IllegalArgumentException when the topic can't be read in this way as well
   */
  void requireShareable(Source<?, ?> second) {
    if (isShared || (first.kind() == Source.Kind.STREAM) == (second.kind() == Source.Kind.STREAM)) {
      throw refused("is read already: use that stream or table again");
    }
    if (!first.topic().equals(second.topic())) {
      throw refused(
          "has other codecs or another partitioner as a stream than as a table: give both the same Topic object");
    }
    if (first.timestamp().isPresent() || second.timestamp().isPresent()) {
      throw refused(
          "can't be a table and a stream with timestamps from its values, which tombstones lack: use that stream or table again. aggregate(name, last()) makes a table of a stream");
    }
    if (first.kind() == Source.Kind.LOOKUP_TABLE || second.kind() == Source.Kind.LOOKUP_TABLE) {
      throw refused(
          "can't be a stream and a lookupTable, which is read before all streams: use app.table or app.globalTable");
    }
  }

  private IllegalArgumentException refused(String why) {
    return new IllegalArgumentException(first.topicName() + " " + why);
  }

  /** Returns the output for the second use. */
  Node.Input share() {
    isShared = true;
    node.source =
        new Source<>(
            first.name(), first.topic(), Source.Kind.STREAM_AND_TABLE, false, Optional.empty());
    return node.output(1);
  }
}
