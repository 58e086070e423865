package io.gofka.cli.tiered;

import io.gofka.cli.text.Ages;
import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.TextTable;
import io.gofka.cli.text.Times;
import io.gofka.common.Counts;
import io.gofka.protocol.message.ClaimBucketResponse;
import io.gofka.protocol.message.ClaimBucketResponse.ForeignMark;
import io.gofka.protocol.message.ClaimBucketResponse.LentFolder;
import io.gofka.protocol.message.ClaimBucketResponse.UnusedUploads;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

/** What a claim would do, as text and as JSON. */
record ClaimReport(ClaimBucketResponse preview) {
  boolean isNeeded() {
    return preview.conflict() || preview.newLocation() || !preview.loans().isEmpty();
  }

  String delay() {
    return Ages.text(Duration.ofMillis(preview.deleteDelayMs()));
  }

  void print(PrintWriter out) {
    if (preview.newLocation()) {
      out.println(
          "Begins to use " + preview.location() + ", which lacks this cluster's latest objects.");
      out.println("Records that are only in the earlier bucket or prefix can't be read.");
    }
    if (preview.conflict() && preview.marks().isEmpty()) {
      out.println("Another cluster with the same id has used the bucket, but has no mark there.");
      out.println("Make sure that it is stopped.");
    }
    for (ForeignMark mark : preview.marks()) {
      out.println(
          "Removes mark "
              + mark.name()
              + ", which another cluster with the same id wrote at "
              + time(mark.writtenMs())
              + ".");
    }
    for (LentFolder loan : preview.loans()) {
      out.println(
          "Stops keeping "
              + loan.folder()
              + " for cluster "
              + loan.borrower()
              + ", which has restored a topic from it.");
    }
    if (!preview.unused().isEmpty()) {
      out.printf("%nThis cluster doesn't use these uploads, and deletes them after %s:%n", delay());
      TextTable table =
          new TextTable("FOLDER", "UPLOADS", "SIZE", "LATEST").numbers("UPLOADS", "SIZE");
      preview
          .unused()
          .forEach(
              it ->
                  table.add(
                      it.folder(), it.count(), Bytes.text(it.sizeBytes()), time(it.latestMs())));
      table.print(out);
      out.println(
          "If this cluster began from a cold copy, these uploads have the records that the copy"
              + " lacks. To keep them, first run `gofka tiered restore` in a second cluster.");
      out.println();
    }
    if (preview.unexamined() > 0) {
      out.println(
          "The uploads of "
              + Counts.of(preview.unexamined(), "folder")
              + " are not counted: a manifest can't be read, or --timeout is too short.");
    }
    if (!preview.marks().isEmpty() || !preview.loans().isEmpty()) {
      out.println(
          "If the other cluster runs within " + delay() + ", it pauses the deletions again.");
    }
  }

  private static String time(long timestampMs) {
    return Times.text(Instant.ofEpochMilli(timestampMs), ZoneId.systemDefault());
  }

  JsonObject json(boolean isClaimed) {
    return new JsonObject()
        .put("claimed", isClaimed)
        .put("location", preview.location())
        .put("newLocation", preview.newLocation())
        .put("conflict", preview.conflict())
        .put("deleteDelayMs", preview.deleteDelayMs())
        .put(
            "marks",
            preview.marks().stream()
                .map(it -> JsonObject.of("name", it.name(), "writtenMs", it.writtenMs()))
                .toList())
        .put(
            "loans",
            preview.loans().stream()
                .map(it -> JsonObject.of("folder", it.folder(), "cluster", it.borrower()))
                .toList())
        .put("unusedUploads", preview.unused().stream().map(ClaimReport::json).toList())
        .put("unexamined", preview.unexamined());
  }

  private static JsonObject json(UnusedUploads it) {
    return new JsonObject()
        .put("folder", it.folder())
        .put("count", it.count())
        .put("sizeBytes", it.sizeBytes())
        .put("latestMs", it.latestMs());
  }
}
