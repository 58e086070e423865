package io.gofka.common;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognises the internal topics of Kafka Streams and Gofka Streams by their names. Each
 * application of Gofka Streams has a <em>marker</em>: the compacted topic {@code APP.streams}, with
 * one partition.
 */
public final class StreamsTopics {
  private static final String MARKER = ".streams";

  /** A foreign-key join has topics with the join's name, or else with a generated name. */
  private static final String TRANSIENT =
      "repartition|subscription-(registration|response)-topic"
          + "|KTABLE-FK-JOIN-SUBSCRIPTION-(REGISTRATION|RESPONSE)-\\d+-topic";

  private static final String OF_APPLICATION = "streams|queries|dropcounts";
  private static final String OF_JOIN = "requests|answers|subscriptions";
  private static final String OF_FILL = "(right)?fillstate";

  private static final Pattern EMPTIED = Pattern.compile(".+-(" + TRANSIENT + ")");
  private static final Pattern TYPICAL = Pattern.compile(".*[.-](changelog|" + TRANSIENT + ")");
  private static final Pattern AMBIGUOUS =
      Pattern.compile(".*[.-](%s|%s|%s)".formatted(OF_APPLICATION, OF_JOIN, OF_FILL));

  /** What follows the name of an application of Gofka Streams. */
  private static final Pattern AFTER_APPLICATION =
      Pattern.compile(
          "[.](%s|.+[.](repartition|%s)|.+[.-](changelog|%s))"
              .formatted(OF_APPLICATION, OF_JOIN, OF_FILL));

  private StreamsTopics() {}

  /** Whether Kafka Streams deletes the topic's records when it has processed them. */
  public static boolean isEmptiedByKafkaStreams(String topic) {
    return EMPTIED.matcher(topic).matches();
  }

  /** Whether the name has an ending that ordinary topics rarely have. */
  public static boolean hasTypicalEnding(String topic) {
    return TYPICAL.matcher(topic).matches();
  }

  /** The markers of the applications that could have a topic with exactly this name. */
  public static List<String> markers(String topic) {
    return markers(topic, AFTER_APPLICATION);
  }

  /**
   * For a name with an ending that ordinary topics have too, the markers of all applications that
   * the name begins with. Suits a caller that spares a topic in case of doubt.
   */
  public static List<String> markersByEnding(String topic) {
    return markers(topic, AMBIGUOUS);
  }

  private static List<String> markers(String topic, Pattern rest) {
    List<String> markers = new ArrayList<>();
    for (int dot = topic.indexOf('.'); dot >= 0; dot = topic.indexOf('.', dot + 1)) {
      if (rest.matcher(topic.substring(dot)).matches()) {
        markers.add(topic.substring(0, dot) + MARKER);
      }
    }
    return markers;
  }
}
