package io.gofka.chaos.traffic;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Made-up orders of a shop that doesn't exist. The same producer and number give the same order.
 */
final class Orders {
  /** An order with one article. */
  static final int LEAST_BYTES = 120;

  private static final int CUSTOMERS = 1_000;

  static final List<String> ARTICLES =
      List.of("kettle", "lamp", "rope", "spoon", "chair", "clock", "bowl", "brush", "tent", "sled");

  private static final String ITEM = "{\"article\":\"%s\",\"count\":%s,\"cents\":%s}";

  private final String producer;
  private final long bytes;
  private final ProducerPlan.Keys keys;

  Orders(String producer, long bytes, ProducerPlan.Keys keys) {
    this.producer = producer;
    this.bytes = bytes;
    this.keys = keys;
  }

  /** The customer of an order; empty when records have no keys. */
  Optional<String> key(long number) {
    return switch (keys) {
      case NONE -> Optional.empty();
      case MANY -> Optional.of(customer(number));
      case ONE -> Optional.of("customer-1");
    };
  }

  private static String customer(long number) {
    return "customer-" + (new SplittableRandom(number).nextInt(CUSTOMERS) + 1);
  }

  /** JSON of exactly the wanted size: as many articles as there is room for, and a note. */
  String value(long number) {
    SplittableRandom random = new SplittableRandom(number);
    StringBuilder text = new StringBuilder();
    text.append("{\"order\":\"").append(producer).append('-').append(number);
    text.append("\",\"customer\":\"").append(key(number).orElse(customer(number)));
    text.append("\",\"items\":[");
    String end = "],\"note\":\"\"}";
    String separator = "";
    while (true) {
      String item =
          separator
              + ITEM.formatted(
                  ARTICLES.get(random.nextInt(ARTICLES.size())),
                  random.nextInt(1, 10),
                  random.nextInt(100, 100_000));
      if (text.length() + item.length() + end.length() > bytes) {
        break;
      }
      text.append(item);
      separator = ",";
    }
    text.append("],\"note\":\"");
    text.append(".".repeat((int) Math.max(0, bytes - text.length() - 2)));
    return text.append("\"}").toString();
  }
}
