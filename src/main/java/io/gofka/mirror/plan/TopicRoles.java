package io.gofka.mirror.plan;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gofka.common.ApiException;
import io.gofka.common.StreamsTopics;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import java.util.Collection;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Tells what programs keep in a topic. A copy of a topic with positions, or of a changelog, must
 * not be ahead of the copies of other topics.
 */
public final class TopicRoles {
  private static final Pattern POSITIONS =
      Pattern.compile(
          ".*connect.*[._-]offsets?|mm2-offsets\\..+\\.internal|.+\\.checkpoints\\.internal");
  private static final Pattern CHANGELOG =
      Pattern.compile(".+([.-](changelog|(right)?fillstate)|\\.(streams|subscriptions))");

  /** The connector's name and its source partition, as JSON; before Kafka 2.0 in an envelope. */
  private static final Pattern CONNECT_KEY =
      Pattern.compile(
          "(\\{\"schema\":null,\"payload\":)?\\[\"[^\"]*\",(\\{.*\\}|null)\\]\\}?", Pattern.DOTALL);

  private static final String MARKER = ".streams";

  private TopicRoles() {}

  /** Whether the name is usual for Kafka Connect's offsets, or for MirrorMaker's checkpoints. */
  public static boolean isNamedForPositions(String topic) {
    return POSITIONS.matcher(topic).matches();
  }

  /** Whether a batch of a compacted topic begins with the position of a Kafka Connect source. */
  public static boolean hasConnectOffset(RecordBatch batch) {
    if (batch.isControl()) {
      return false;
    }
    try (var records = new RawRecords(batch)) {
      return records.next()
          && records.hasKey()
          && CONNECT_KEY
              .matcher(
                  new String(records.bytes(), records.keyAt(), records.keyLength(), ISO_8859_1))
              .matches();
    } catch (ApiException unreadable) {
      return false;
    }
  }

  /** Whether Kafka Streams or Gofka Streams keeps state in a topic of this name. */
  public static boolean isChangelog(String topic) {
    return CHANGELOG.matcher(topic).matches();
  }

  /** Whether Streams deletes the topic's records when it has processed them. */
  public static boolean isEmptiedByItsApplication(String topic) {
    return StreamsTopics.isEmptiedByKafkaStreams(topic) || topic.endsWith(".repartition");
  }

  /**
   * The groups that are Streams applications with internal topics. An application of Kafka Streams
   * without state and repartitioning looks like any other group.
   */
  public static SortedSet<String> applications(Set<String> groups, Collection<String> topics) {
    SortedSet<String> found = new TreeSet<>();
    for (String topic : topics) {
      if (topic.endsWith(MARKER)) {
        found.add(topic.substring(0, topic.length() - MARKER.length()));
      } else if (StreamsTopics.hasTypicalEnding(topic)) {
        int dash = topic.lastIndexOf('-');
        while (dash > 0 && !groups.contains(topic.substring(0, dash))) {
          dash = topic.lastIndexOf('-', dash - 1);
        }
        if (dash > 0) {
          found.add(topic.substring(0, dash));
        }
      }
    }
    found.retainAll(groups);
    return found;
  }
}
