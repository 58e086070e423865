package io.gofka.chaos.traffic;

import io.gofka.dashboard.call.Refused;
import java.util.Locale;

/**
 * What a producer should send.
 *
 * @param id its name, which the cluster knows it by as {@code client.id}
 * @param rate records a second
 * @param size bytes of each value
 */
record ProducerPlan(String id, String topic, long rate, long size, Keys keys, Acks acks) {
  static final int MOST_RATE = 10_000;
  static final int MOST_SIZE = 500_000;
  static final int MOST_BYTES = 10_000_000;

  /** How the keys of records are distributed. */
  enum Keys {
    NONE,
    /** A thousand different ones. */
    MANY,
    ONE
  }

  /** When a record counts as sent. */
  enum Acks {
    NONE("0"),
    LEADER("1"),
    ALL("all");

    private final String text;

    Acks(String text) {
      this.text = text;
    }

    /** As in Kafka's setting. */
    String text() {
      return text;
    }

    static Acks of(String text) {
      for (Acks acks : values()) {
        if (acks.text.equals(text)) {
          return acks;
        }
      }
      throw new Refused("acks is 0, 1 or all, not “" + text + "”.");
    }
  }

  ProducerPlan {
    Names.check(id, "producer");
    Names.between("rate", rate, 1, MOST_RATE);
    Names.between("size", size, Orders.LEAST_BYTES, MOST_SIZE);
    if (rate * size > MOST_BYTES) {
      throw new Refused(
          "%s records of %s bytes are too much for a demo. Send at most %s bytes a second."
              .formatted(rate, size, MOST_BYTES));
    }
  }

  static Keys keys(String text) {
    try {
      return Keys.valueOf(text.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException unknown) {
      throw new Refused("keys is none, many or one, not “" + text + "”.");
    }
  }
}
