package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;
import io.gofka.log.aside.SetAsideAddresses.DirectoryListing;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.aside.SetAsideNote;
import java.util.Comparator;
import java.util.List;

/**
 * A broker's set-aside folders.
 *
 * @param kept number of the folders that may have the last copy of committed records
 * @param expiring number of the other folders
 * @param first the folders to show: kept before expiring, and new before old
 * @param problems of the log directories that can't be listed
 */
public record ReportedSetAside(
    int kept, int expiring, long bytes, List<Folder> first, List<String> problems) {
  public static final Section<ReportedSetAside> SECTION = new Section<>("setAside") {};

  private static final int MAX_SHOWN = 20;

  /**
   * @param start the first offset; like {@code end}, -1 if it is unknown
   * @param at when it was set aside; 0 if that is unknown
   */
  public record Folder(
      String name, boolean kept, long start, long end, long bytes, long at, String why) {}

  public static ReportedSetAside of(List<DirectoryListing> directories) {
    List<Folder> all =
        directories.stream()
            .flatMap(it -> it.folders().stream())
            .map(ReportedSetAside::folder)
            .toList();
    int kept = (int) all.stream().filter(Folder::kept).count();
    return new ReportedSetAside(
        kept,
        all.size() - kept,
        all.stream().mapToLong(Folder::bytes).sum(),
        all.stream()
            .sorted(Comparator.comparing(Folder::kept).thenComparingLong(Folder::at).reversed())
            .limit(MAX_SHOWN)
            .toList(),
        directories.stream().flatMap(it -> it.problem().stream()).toList());
  }

  private static Folder folder(SetAsideFolder folder) {
    SetAsideNote note = folder.note();
    return new Folder(
        folder.name(),
        folder.kind() == SetAsideFolder.Kind.KEPT,
        note.startOffset(),
        note.endOffset(),
        folder.sizeBytes(),
        note.timestampMs(),
        note.reason().sentence());
  }
}
