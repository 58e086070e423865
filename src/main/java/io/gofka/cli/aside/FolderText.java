package io.gofka.cli.aside;

import io.gofka.cli.text.Ages;
import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.TextTable;
import io.gofka.common.Clock;
import io.gofka.protocol.message.ListSetAsideResponse.ListedFolder;
import io.gofka.tools.aside.BrokerFolder;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Writes set-aside folders for people and for programs. */
final class FolderText {
  private FolderText() {}

  static void printTable(List<BrokerFolder> folders, PrintWriter out) {
    long timestampMs = Clock.SYSTEM.timestampMs();
    var table =
        new TextTable("BROKER", "FOLDER", "OFFSETS", "SIZE", "AGE", "EXPIRES", "REASON")
            .numbers("SIZE");
    Set<String> legend = new TreeSet<>();
    for (BrokerFolder folder : folders) {
      ListedFolder listed = folder.listed();
      String reason = listed.reason().toLowerCase(Locale.ROOT).replace('_', ' ');
      legend.add(reason + ": " + listed.explanation());
      if (!listed.topicExists()) {
        legend.add("no topic: The topic is deleted, or the folder has lost its topic id.");
      }
      if (folder.isKept()) {
        legend.add(
            "kept: The folder stays until you delete it, or the topic's retention.ms has passed for all its records.");
      }
      table.add(
          folder.brokerId(),
          listed.folder(),
          offsets(listed),
          Bytes.text(listed.sizeBytes()),
          listed.timestampMs() == 0 ? "unknown" : age(timestampMs - listed.timestampMs()),
          folder.isKept() ? "kept" : "in " + age(listed.expiresAtMs() - timestampMs),
          reason + (listed.topicExists() ? "" : ", no topic"));
    }
    table.print(out);
    out.println();
    legend.forEach(out::println);
  }

  private static String age(long ms) {
    return Ages.text(Duration.ofMillis(Math.max(0, ms)));
  }

  static String offsets(ListedFolder listed) {
    if (listed.endOffset() < 0) {
      return "unknown";
    }
    return listed.endOffset() > listed.startOffset()
        ? listed.startOffset() + " to " + (listed.endOffset() - 1)
        : "none";
  }

  static JsonObject json(BrokerFolder folder) {
    ListedFolder listed = folder.listed();
    return new JsonObject()
        .put("broker", folder.brokerId())
        .put("directory", listed.directory())
        .put("folder", listed.folder())
        .put("topic", listed.topic())
        .put("topicExists", listed.topicExists())
        .put("partition", known(listed.partition()))
        .put("startOffset", known(listed.startOffset()))
        .put("endOffset", known(listed.endOffset()))
        .put("sizeBytes", listed.sizeBytes())
        .put("kind", folder.isKept() ? "kept" : "expiring")
        .put("reason", listed.reason())
        .put("explanation", listed.explanation())
        .put("setAsideAt", time(listed.timestampMs()))
        .put("expiresAt", time(listed.expiresAtMs()));
  }

  private static Long known(long number) {
    return number < 0 ? null : number;
  }

  private static String time(long timestampMs) {
    return timestampMs <= 0 ? null : Instant.ofEpochMilli(timestampMs).toString();
  }
}
