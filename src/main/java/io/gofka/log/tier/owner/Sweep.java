package io.gofka.log.tier.owner;

import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.platform.bucket.Bucket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the unused objects of one folder, a page at a time. {@link #nextPage} runs on one worker at
 * a time.
 */
final class Sweep {
  private final Target target;
  private Predicate<String> isUnused; // Null before the first page.
  private String token = Bucket.NO_TOKEN;

  sealed interface Target {
    String topicFolder();

    /** The folder to list. */
    String folder();
  }

  /** All objects of a deleted topic. */
  record WholeFolder(String topicFolder) implements Target {
    @Override
    public String folder() {
      return topicFolder;
    }
  }

  /**
   * A partition's objects up to a generation, apart from these manifests and their pieces. An
   * object that a committed manifest of its generation or later doesn't name is never named again,
   * so a deposed leader or a late DELETE does no harm.
   */
  record Unnamed(String topicFolder, int partition, long lastGeneration, List<ObjectKey> manifests)
      implements Target {
    @Override
    public String folder() {
      return ObjectKey.folderOf(topicFolder, partition);
    }
  }

  Sweep(Target target) {
    this.target = target;
  }

  Target target() {
    return target;
  }

  /** Only after a call of {@link #nextPage}. */
  boolean isDone() {
    return token.equals(Bucket.NO_TOKEN);
  }

  List<Bucket.Entry> nextPage(Bucket bucket) {
    if (isUnused == null) {
      isUnused = target instanceof Unnamed unnamed ? unnamedKeys(bucket, unnamed) : key -> true;
    }
    Bucket.Page page = bucket.list(target.folder() + "/", Bucket.Depth.ALL, token);
    token = page.nextToken();
    return page.objects().stream().filter(object -> isUnused.test(object.key())).toList();
  }

  private static Predicate<String> unnamedKeys(Bucket bucket, Unnamed target) {
    Set<ObjectKey> pieces = new HashSet<>();
    for (ObjectKey manifest : target.manifests()) {
      try {
        TierObjects.manifest(bucket, manifest).pieces().forEach(piece -> pieces.add(piece.key()));
      } catch (RuntimeException failure) {
        boolean isReplaced =
            target.manifests().stream().anyMatch(it -> it.generation() > manifest.generation());
        if (isReplaced && TierObjects.isLost(failure)) {
          // No reader needs this manifest. All objects stay until a later manifest has settled.
          return text -> false;
        }
        throw failure;
      }
    }
    Predicate<ObjectKey> isNamed =
        key ->
            key.kind() == ObjectKey.Kind.MANIFEST
                ? target.manifests().contains(key)
                : pieces.contains(key.as(ObjectKey.Kind.LOG));
    return text ->
        ObjectKey.parse(text)
            .filter(key -> key.folder().equals(target.folder()))
            .filter(key -> key.generation() <= target.lastGeneration())
            .filter(isNamed.negate())
            .isPresent();
  }
}
