package io.gofka.dashboard.area.now;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.feed.View;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** The partitions as a table, those with trouble first; a page at a time. */
final class PartitionsView implements View {
  static final int PAGE = 100;

  private final Cluster cluster;
  private final int page;
  private long shownOffset;
  private JsonObject table = new JsonObject();

  PartitionsView(Cluster cluster, int page) {
    this.cluster = cluster;
    this.page = page;
  }

  /**
   * {@code {all, page, size, rows: {number: [topic, partition, leader, isr, replicas]}}}; the
   * leader is -1 when there is none.
   */
  @Override
  public JsonObject show() {
    ClusterImage image = cluster.image();
    if (image.metadataOffset() != shownOffset || table.isEmpty()) {
      shownOffset = image.metadataOffset();
      table = read(image);
    }
    return table;
  }

  private JsonObject read(ClusterImage image) {
    JsonObject rows = new JsonObject();
    int all = add(image, true, 0, rows);
    all = add(image, false, all, rows);
    return new JsonObject().put("all", all).put("page", page).put("size", PAGE).put("rows", rows);
  }

  /** Adds those that are on the page, and returns how many there are with those before. */
  private int add(ClusterImage image, boolean trouble, int before, JsonObject rows) {
    int count = before;
    for (TopicImage topic : image.topicsByName().values()) {
      int index = 0;
      for (PartitionImage partition : topic.partitions()) {
        boolean unwell = !partition.hasLeader() || partition.isUnderReplicated();
        if (unwell == trouble && (unwell || !topic.internal())) {
          if (count / PAGE == page) {
            rows.put(Integer.toString(count), row(topic, index, partition));
          }
          count++;
        }
        index++;
      }
    }
    return count;
  }

  private static JsonArray row(TopicImage topic, int index, PartitionImage partition) {
    return new JsonArray()
        .add(topic.name())
        .add(index)
        .add(partition.leader())
        .add(new JsonArray(partition.isr()))
        .add(new JsonArray(partition.replicas()));
  }
}
