package io.gofka.cli.metadata;

import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.TextTable;
import io.gofka.common.Counts;
import io.gofka.common.Words;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;

/**
 * What the end of a hold deletes, for people and for programs.
 *
 * @param topicCount of the topics that the user may see
 * @param unchecked the topics and partitions about which the cluster can't tell
 */
record RetentionPreview(
    int topicCount, List<Expiry> expiries, List<String> compacted, List<String> unchecked) {
  static final RetentionPreview EMPTY = new RetentionPreview(0, List.of(), List.of(), List.of());

  /** In a sentence; the JSON has all names. */
  private static final int MAX_NAMES = 30;

  /** A setting that deletes records, with the unit in which its effect is known. */
  enum Limit {
    TIME("retention.ms", "records"),
    SIZE("retention.bytes", "bytes");

    final String setting;
    final String unit;

    Limit(String setting, String unit) {
      this.setting = setting;
      this.unit = unit;
    }
  }

  /**
   * @param deleted an upper bound, because retention deletes only whole segments and uploads
   */
  record Expiry(String topic, Limit limit, long value, long deleted, long total) {
    String amount() {
      return limit == Limit.TIME
          ? Counts.text(deleted) + " of " + Counts.of(total, "offset")
          : Bytes.text(deleted) + " of " + Bytes.text(total);
    }
  }

  void print(PrintWriter out) {
    if (!expiries.isEmpty()) {
      TextTable table = new TextTable("TOPIC", "SETTING", "DELETES UP TO");
      expiries.forEach(
          it -> table.add(it.topic(), it.limit().setting + "=" + it.value(), it.amount()));
      table.print(out);
      out.println("To keep these records, first raise the limit with `gofka configs set topic`.");
    } else if (unchecked.isEmpty()) {
      out.println(
          "Retention deletes nothing now in the "
              + Counts.of(topicCount, "topic")
              + " that you may see.");
    }
    if (!compacted.isEmpty()) {
      out.println("Compaction keeps only the last record of each key in " + names(compacted) + ".");
    }
    if (!unchecked.isEmpty()) {
      out.println(
          "NOT CHECKED, for lack of a leader, the bucket or a permission: "
              + names(unchecked)
              + ". Retention may delete records there.");
    }
  }

  private static String names(List<String> all) {
    return Words.plainList(all, MAX_NAMES);
  }

  JsonObject json() {
    JsonArray retention = new JsonArray();
    for (Expiry it : expiries) {
      retention.add(
          new JsonObject()
              .put("topic", it.topic())
              .put("setting", it.limit().setting)
              .put("value", it.value())
              .put("deletesUpTo", it.deleted())
              .put("total", it.total())
              .put("unit", it.limit().unit));
    }
    return new JsonObject()
        .put("retention", retention)
        .put("compacted", new JsonArray(compacted))
        .put("unchecked", new JsonArray(unchecked));
  }
}
