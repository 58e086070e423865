package io.gofka.node.metrics;

import io.gofka.log.aside.SetAsideAddresses.DirectoryListing;
import io.gofka.log.aside.SetAsideAddresses.ListFolders;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.aside.SetAsideFolder.Kind;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** The metrics of set-aside folders. A directory that can't be listed never has the value 0. */
final class SetAsideMetrics {
  /** A disk that hangs for longer is reported with its last folders. */
  static final ListFolders QUESTION = new ListFolders(1_000);

  private SetAsideMetrics() {}

  static String text(List<DirectoryListing> directories) {
    MetricsText text = new MetricsText();
    text.gauge(
        "gofka_set_aside_folders",
        "Folders with records that are set aside. The kind kept may have the last copy of committed records; the kind expiring is a precaution.");
    directories.forEach(directory -> add(text, directory, folder -> 1));
    text.gauge("gofka_set_aside_bytes", "Size of these folders.");
    directories.forEach(directory -> add(text, directory, SetAsideFolder::sizeBytes));
    return text.toString();
  }

  private static void add(
      MetricsText text, DirectoryListing directory, ToLongFunction<SetAsideFolder> amount) {
    for (Kind kind : Kind.values()) {
      long sum =
          directory.folders().stream().filter(it -> it.kind() == kind).mapToLong(amount).sum();
      if (sum > 0 || directory.problem().isEmpty()) {
        text.sample(
            "directory",
            directory.path(),
            "kind",
            kind.name().toLowerCase(Locale.ROOT),
            (double) sum);
      }
    }
  }
}
