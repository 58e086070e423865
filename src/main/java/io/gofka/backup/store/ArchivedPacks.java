package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.PackName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.ChainReader.Found;
import io.gofka.platform.bucket.Bucket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Finds packs that a bucket has moved to an archive, where they can't be read. A listing shows only
 * which packs may be there: a pack that was restored from the archive keeps its storage class.
 */
public final class ArchivedPacks {
  public static final String REMEDY =
      "To read archived packs, restore the objects below "
          + PackName.FOLDER
          + " in the bucket, as with `aws s3api restore-object`, and wait until that has ended. For new points, remove the rule that archives objects, and run `gofka backup run --full`.";

  /** Stored points have it at the beginning of a warning, so it must not change. */
  private static final String CAUSE = "The bucket has archived packs of topic ";

  private static final int MAX_QUESTIONS_AT_ONCE = 16;

  private ArchivedPacks() {}

  /** Whether a round with these warnings has found archived packs. The next round looks again. */
  public static boolean areNamedIn(List<String> warnings) {
    return warnings.stream().anyMatch(warning -> warning.startsWith(CAUSE));
  }

  /**
   * The warning for a round. Rules archive by age, so two requests are enough for a topic: about
   * the oldest and the newest pack that may be archived.
   */
  public static Optional<String> warning(Storage storage, SavedTopic topic, List<Found> packs) {
    List<Bucket.Entry> suspects = suspects(packs);
    return suspects.isEmpty()
        ? Optional.empty()
        : Stream.of(suspects.get(0), suspects.get(suspects.size() - 1))
            .distinct()
            .filter(storage::isArchived)
            .findFirst()
            .map(
                pack ->
                    cause(topic, pack)
                        + " `gofka backup verify --quick` names all such topics. "
                        + REMEDY);
  }

  /**
   * Asks about every pack, because the bucket restores its objects in any order.
   *
   * @throws BackupException at the first archived pack
   */
  static void requireNone(Storage storage, SavedTopic topic, List<Found> packs, Executor readers) {
    List<Bucket.Entry> suspects = suspects(packs);
    for (int from = 0; from < suspects.size(); from += MAX_QUESTIONS_AT_ONCE) {
      List<Bucket.Entry> part =
          suspects.subList(from, Math.min(suspects.size(), from + MAX_QUESTIONS_AT_ONCE));
      List<CompletableFuture<Boolean>> answers =
          part.stream()
              .map(pack -> CompletableFuture.supplyAsync(() -> storage.isArchived(pack), readers))
              .toList();
      for (int index = 0; index < part.size(); index++) {
        if (await(answers.get(index))) {
          throw new BackupException(
              Kind.BACKUP_ARCHIVED, cause(topic, part.get(index)) + " " + REMEDY);
        }
      }
    }
  }

  private static boolean await(CompletableFuture<Boolean> answer) {
    try {
      return answer.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof BackupException cause ? cause : failed;
    }
  }

  private static List<Bucket.Entry> suspects(List<Found> packs) {
    return packs.stream().map(Found::object).filter(Bucket.Entry::mayBeArchived).toList();
  }

  private static String cause(SavedTopic topic, Bucket.Entry pack) {
    return "%s'%s', so the topic can't be restored now: %s is in %s."
        .formatted(CAUSE, topic.name(), pack.key(), pack.storageClass());
  }
}
