package io.gofka.dashboard.area.now;

import io.gofka.dashboard.area.node.Placement;
import io.gofka.dashboard.area.node.Placement.Copies;
import io.gofka.dashboard.area.node.Placement.Copy;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/**
 * What the picture of the cluster shows of the partitions on each broker. The more there are, the
 * less of each is shown; partitions that aren't well are always shown first.
 */
final class Topology {
  /** How much is shown. */
  enum Detail {
    /** One cell for each partition. */
    CELLS,
    /** One bar for each topic, and cells for partitions that aren't well. */
    BARS,
    /** One row for each broker, with cells for partitions that aren't well. */
    ROWS
  }

  private static final int MOST_CELLS = 60;
  private static final int MOST_TOPICS_WITH_CELLS = 20;
  private static final int MOST_CARDS = 12;
  static final int MOST_TOPICS = 12;
  static final int MOST_UNWELL = 24;

  private final Placement placement;
  private final Detail detail;
  private final List<TopicImage> shown;

  Topology(Placement placement) {
    this.placement = placement;
    ClusterImage image = placement.image();
    int most = placement.brokers().values().stream().mapToInt(Copies::all).max().orElse(0);
    boolean cellsFit = most <= MOST_CELLS && placement.topics() <= MOST_TOPICS_WITH_CELLS;
    this.detail =
        image.brokers().size() > MOST_CARDS ? Detail.ROWS : cellsFit ? Detail.CELLS : Detail.BARS;
    this.shown = topicsToShow(image);
  }

  Detail detail() {
    return detail;
  }

  /** Topics that the picture leaves out. */
  int moreTopics() {
    return placement.topics() - (int) shown.stream().filter(topic -> !topic.internal()).count();
  }

  /**
   * Those with partitions that aren't well, filled up with others; by name. Internal topics only
   * where there are so many partitions that the picture changes anyway.
   */
  private List<TopicImage> topicsToShow(ClusterImage image) {
    int limit = detail == Detail.CELLS ? MOST_TOPICS_WITH_CELLS : MOST_TOPICS;
    List<TopicImage> unwell = new ArrayList<>();
    List<TopicImage> well = new ArrayList<>();
    for (TopicImage topic : image.topicsByName().values()) {
      if (unwell.size() == limit) {
        break;
      }
      if (topic.internal() && detail == Detail.CELLS) {
        continue;
      }
      if (!isWell(topic)) {
        unwell.add(topic);
      } else if (!topic.internal() && well.size() < limit) {
        well.add(topic);
      }
    }
    unwell.addAll(well.subList(0, Math.min(well.size(), limit - unwell.size())));
    unwell.sort((a, b) -> a.name().compareTo(b.name()));
    return unwell;
  }

  private static boolean isWell(TopicImage topic) {
    for (PartitionImage partition : topic.partitions()) {
      if (!partition.hasLeader() || partition.isUnderReplicated()) {
        return false;
      }
    }
    return true;
  }

  /**
   * The topics on a broker, by name.
   *
   * @return for each topic {@code {cells}}, a letter for each partition (see {@link Copy}), or
   *     {@code {leads, follows, unwell: {partition: letter}, more}}
   */
  JsonObject on(int broker) {
    JsonObject topics = new JsonObject();
    int room = MOST_UNWELL;
    for (TopicImage topic : shown) {
      if (detail == Detail.CELLS) {
        topics.put(topic.name(), new JsonObject().put("cells", cells(topic, broker)));
      } else {
        JsonObject bar = bar(topic, broker, room);
        room -= bar.getJsonObject("unwell").size();
        if (detail != Detail.ROWS || !bar.getJsonObject("unwell").isEmpty()) {
          topics.put(topic.name(), bar);
        }
      }
    }
    return topics;
  }

  private String cells(TopicImage topic, int broker) {
    StringBuilder cells = new StringBuilder();
    for (PartitionImage partition : topic.partitions()) {
      cells.append(Copy.of(placement.image(), partition, broker).letter());
    }
    return cells.toString();
  }

  private JsonObject bar(TopicImage topic, int broker, int room) {
    int leads = 0;
    int follows = 0;
    int more = 0;
    JsonObject unwell = new JsonObject();
    for (int index = 0; index < topic.partitions().size(); index++) {
      Copy copy = Copy.of(placement.image(), topic.partitions().get(index), broker);
      leads += copy == Copy.LEADS ? 1 : 0;
      follows += copy == Copy.FOLLOWS ? 1 : 0;
      if (!copy.isWell()) {
        if (unwell.size() < room) {
          unwell.put(Integer.toString(index), String.valueOf(copy.letter()));
        } else {
          more++;
        }
      }
    }
    JsonObject bar = new JsonObject().put("leads", leads).put("follows", follows);
    return bar.put("unwell", unwell).put("more", more);
  }
}
