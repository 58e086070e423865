package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.backup.format.PackName;
import io.gofka.backup.format.PointName;
import java.util.Optional;

/** Says what a bucket with versioning keeps of the objects that Gofka deletes or replaces. */
public final class OldVersions {
  private OldVersions() {}

  /** Sentences for users; empty if nothing of the topic stays. */
  public static Optional<String> afterForgetting(Storage storage, String topic) {
    return sentences(
        storage,
        "the topic's records stay as old versions below %s, and its name, settings and group offsets below %s."
            .formatted(PackName.folderOf(topic), PointName.FOLDER));
  }

  /** Sentences for users; empty if nothing of the points stays. */
  public static Optional<String> afterDeletingPoints(Storage storage) {
    return sentences(storage, "the points and their records stay as old versions.");
  }

  private static Optional<String> sentences(Storage storage, String whatStays) {
    String rest =
        " "
            + whatStays
            + " A lifecycle rule with NoncurrentVersionExpiration for the backup's prefix removes old versions; no point needs them.";
    try {
      return switch (storage.versioning()) {
        case OFF -> Optional.empty();
        case ON -> Optional.of("The bucket keeps versions, so" + rest);
        case SUSPENDED ->
            Optional.of("The bucket's versioning is suspended. From the time before," + rest);
      };
    } catch (BackupException unknown) {
      return Optional.of(unknown.getMessage() + " If the bucket keeps versions," + rest);
    }
  }
}
