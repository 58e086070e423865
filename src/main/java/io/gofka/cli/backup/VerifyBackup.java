package io.gofka.cli.backup;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.ArchivedPacks;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.ChainReader;
import io.gofka.cli.CommandOutput;
import io.gofka.cli.text.Bytes;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka backup verify}. */
@Command(
    name = "verify",
    description =
        "Read the last complete point with all its records, and check that nothing is missing, damaged or archived. Needs no cluster. Exit code 1 unless the point can be restored.",
    abbreviateSynopsis = true)
final class VerifyBackup implements Callable<Integer> {
  @Mixin private CommandOutput output;
  @Mixin private Location location;

  @Option(names = "--at", paramLabel = "TIME", description = BackupTimes.AT)
  private String at;

  @Option(
      names = "--max-age",
      paramLabel = "TIME",
      description = "Also fail if the point's round began longer ago than this, such as 1h.")
  private String maxAge;

  @Option(
      names = "--quick",
      description = "Read no records: only check that their files exist, and are not archived.")
  private boolean quick;

  private long bytes;
  private boolean isDamaged;
  private boolean isArchived;

  @Override
  public Integer call() {
    OptionalLong atMs = BackupTimes.at(output, at);
    long maxAgeMs =
        maxAge == null ? Long.MAX_VALUE : BackupTimes.durationMs(output, "--max-age", maxAge);
    return location.read(output, backup -> verify(backup, atMs, maxAgeMs));
  }

  private int verify(Backup backup, OptionalLong atMs, long maxAgeMs) {
    PointName name =
        backup.until(atMs).stream()
            .filter(PointName::isComplete)
            .findFirst()
            .orElseThrow(
                () ->
                    new BackupException(
                        Kind.BACKUP_NOT_FOUND,
                        "The backup has no complete point"
                            + (at == null ? "." : " of that time or before.")));
    Point point = backup.read(name);
    long ageMs = Clock.SYSTEM.timestampMs() - point.beganMs();
    String age = BackupTimes.age(point.beganMs());
    List<String> problems = damage(backup, point);
    boolean isIntact = problems.isEmpty();
    if (isArchived) {
      problems.add(ArchivedPacks.REMEDY);
    } else if (!isIntact) {
      problems.add("`gofka backup run --full` copies all records again.");
    }
    if (ageMs > maxAgeMs) {
      problems.add("It is too old: --max-age is " + maxAge + ".");
    }
    if (maxAge != null && name.isInTheFutureAt(Clock.SYSTEM.timestampMs())) {
      problems.add(
          "It is dated in the future, so its age is unknown. Correct the clock, and run a round.");
    }
    String headline =
        "The point of %s is %s old and %s: %s, %s."
            .formatted(
                BackupTimes.time(name),
                age,
                isDamaged
                    ? "DAMAGED"
                    : isArchived ? "ARCHIVED" : quick ? "has all its files" : "intact",
                Counts.of(point.topics().size(), "topic"),
                Bytes.text(bytes));
    output.print(
        Stream.concat(Stream.of(headline), problems.stream()).toList(),
        BackupTimes.json(name)
            .put("ageMs", ageMs)
            .put("intact", isIntact)
            .put("archived", isArchived)
            .put("tooOld", ageMs > maxAgeMs)
            .put("bytes", bytes)
            .put("problems", problems));
    return problems.isEmpty() ? 0 : 1;
  }

  /** Goes on after a damaged topic, so that the user learns which topics can be restored. */
  private List<String> damage(Backup backup, Point point) {
    ChainReader chains = Location.reader(backup);
    var progress = new ProgressLines(output, "Checked");
    long allOffsets = point.topics().stream().mapToLong(SavedTopic::offsetCount).sum();
    var offsets = new AtomicLong();
    List<String> problems = new ArrayList<>();
    for (SavedTopic topic : point.topics()) {
      try {
        if (quick) {
          bytes +=
              chains.findReadable(topic).stream()
                  .mapToLong(pack -> pack.object().sizeBytes())
                  .sum();
        } else {
          chains.read(
              topic,
              piece -> {
                bytes += piece.records().readableBytes();
                progress.onProgress(
                    bytes,
                    Math.min(allOffsets, offsets.addAndGet(piece.endOffset() - piece.fromOffset())),
                    allOffsets);
              });
        }
      } catch (BackupException failure) {
        if (failure.kind() == Kind.BACKUP_ARCHIVED) {
          isArchived = true;
          problems.add("The bucket has archived packs of topic '" + topic.name() + "'.");
        } else if (failure.kind() == Kind.BACKUP_DAMAGED) {
          isDamaged = true;
          problems.add(failure.getMessage());
        } else {
          throw failure;
        }
      }
    }
    return problems;
  }
}
