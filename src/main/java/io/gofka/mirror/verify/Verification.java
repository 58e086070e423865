package io.gofka.mirror.verify;

import io.gofka.client.GofkaException;
import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import java.util.Optional;

/** What the comparison of one topic has found. */
public sealed interface Verification {
  /** For users, in one line that begins with the topic. */
  String sentence();

  /** Whether all that was compared is equal. */
  default boolean isEqual() {
    return this instanceof EqualRecords || this instanceof EqualKeys || this instanceof EqualInPart;
  }

  /** One of the two clusters. */
  enum Side {
    SOURCE,
    HERE;

    Side other() {
      return this == SOURCE ? HERE : SOURCE;
    }

    String where() {
      return this == SOURCE ? "at the source" : "here";
    }
  }

  /**
   * @param records with those of aborted and open transactions, without markers
   */
  record EqualRecords(String topic, long records) implements Verification {
    @Override
    public String sentence() {
      return "%s: %s %s equal."
          .formatted(topic, Counts.of(records, "record"), records == 1 ? "is" : "are");
    }
  }

  /**
   * @param keys without deleted ones; a key counts once in each partition that has it
   * @param notCompared keys whose value one side has replaced by a later one and compacted away
   */
  record EqualKeys(String topic, long keys, long notCompared) implements Verification {
    @Override
    public String sentence() {
      String equal =
          "%s: %s the same %s."
              .formatted(
                  topic,
                  Counts.of(keys, "key") + (keys == 1 ? " has" : " have"),
                  keys == 1 ? "value" : "values");
      return notCompared == 0
          ? equal
          : "%s Not compared: %s with newer records."
              .formatted(equal, Counts.of(notCompared, "key"));
    }
  }

  /**
   * @param lacking offsets that the source has, and this cluster hasn't
   */
  record EqualInPart(Verification common, long lacking) implements Verification {
    @Override
    public String sentence() {
      return "%s Only at the source: %s."
          .formatted(common.sentence(), Counts.of(lacking, "offset"));
    }
  }

  /**
   * The first offset that differs.
   *
   * @param missing the side without a record there; empty when both have one
   */
  record DifferentOffset(TopicPartition partition, long offset, Optional<Side> missing)
      implements Verification {
    @Override
    public String sentence() {
      return "%s: offset %s of partition %s %s."
          .formatted(
              partition.topic(),
              offset,
              partition.partition(),
              missing.map(side -> "is missing " + side.where()).orElse("differs"));
    }
  }

  /**
   * A key whose last committed value differs.
   *
   * @param offset of the later one of its last records on both sides
   * @param key its beginning, as quoted text or in hexadecimal; empty when that record is gone
   * @param missing the side without a value; empty when both have one
   */
  record DifferentKey(
      TopicPartition partition, long offset, Optional<String> key, Optional<Side> missing)
      implements Verification {
    @Override
    public String sentence() {
      return "%s: %s at offset %s of partition %s %s."
          .formatted(
              partition.topic(),
              key.map(text -> "key " + text).orElse("the key"),
              offset,
              partition.partition(),
              missing
                  .map(side -> "has a value only " + side.other().where())
                  .orElse("has different values"));
    }
  }

  /** One side can't be read, so it isn't known whether they differ. */
  record Unreadable(String topic, Side side, GofkaException cause) implements Verification {
    @Override
    public String sentence() {
      return "%s: can't be read %s: %s".formatted(topic, side.where(), cause.getMessage());
    }
  }
}
