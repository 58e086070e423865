package io.gofka.log.tier;

import io.gofka.common.ApiException;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the lost objects of a manifest: missing, of another size, or a manifest or meta with a
 * wrong checksum. Runs on a worker, and throws if the bucket gives no answer.
 */
public final class ObjectCheck {
  /** A listing may be outdated. It is believed once GETs have confirmed so many losses. */
  private static final int MAX_CONFIRMED_LOSSES = 10;

  /** For more pieces, a listing takes the place of two GETs each. */
  private static final int MAX_PROBED_PIECES = 16;

  /**
   * @param sentence names the object
   */
  public record Loss(Piece piece, String sentence) {}

  /**
   * @param manifestLoss a sentence
   * @param losses by offset
   * @param highestGeneration of all objects in the partition's own folder
   */
  public record Findings(
      Optional<String> manifestLoss, List<Loss> losses, long highestGeneration) {}

  /**
   * @param endOffset the bucket has the records before it
   * @param loss of the piece at that offset
   */
  public record Confirmation(long endOffset, Optional<Loss> loss) {}

  private ObjectCheck() {}

  /** Compares the pieces with the listings of their folders. */
  public static Findings compare(Bucket bucket, TierStep.Check check) {
    Map<ObjectKey, Long> unlistedSizes = new HashMap<>();
    Set<String> borrowed = new TreeSet<>();
    for (Piece piece : check.pieces()) {
      unlistedSizes.put(piece.key(), (long) piece.sizeBytes());
      unlistedSizes.put(piece.metaKey(), (long) piece.metaBytes());
      borrowed.add(piece.key().folder());
    }
    borrowed.remove(check.folder());
    long highestGeneration = removeListed(bucket, check.folder(), unlistedSizes);
    borrowed.forEach(folder -> removeListed(bucket, folder, unlistedSizes));
    List<Loss> losses = new ArrayList<>();
    for (Piece piece : check.pieces()) {
      ObjectKey key = unlistedSizes.containsKey(piece.key()) ? piece.key() : piece.metaKey();
      if (unlistedSizes.containsKey(key) && losses.size() >= MAX_CONFIRMED_LOSSES) {
        losses.add(new Loss(piece, "The object " + key + " is missing or has another size."));
      } else if (unlistedSizes.containsKey(key) || check.suspects().contains(piece.key())) {
        probe(bucket, piece).ifPresent(losses::add);
      }
    }
    Optional<String> manifestLoss = check.manifest().flatMap(key -> manifestLoss(bucket, key));
    return new Findings(manifestLoss, losses, highestGeneration);
  }

  /** A sentence if the manifest is lost. */
  public static Optional<String> manifestLoss(Bucket bucket, ObjectKey key) {
    return lossOf(() -> TierObjects.manifest(bucket, key));
  }

  /** Whether the meta at the pointer's end is lost. Throws for a lost manifest. */
  static boolean isLastMetaLost(Bucket bucket, TierPointer pointer) {
    Manifest manifest =
        TierObjects.manifest(bucket, ObjectKey.parse(pointer.manifest()).orElseThrow());
    return manifest.from(pointer.endOffset() - 1).stream()
        .findFirst()
        .flatMap(last -> lossOf(() -> TierObjects.meta(bucket, last)))
        .isPresent();
  }

  /** Returns the highest generation in the folder. */
  private static long removeListed(Bucket bucket, String folder, Map<ObjectKey, Long> sizes) {
    long highest = 0;
    String token = Bucket.NO_TOKEN;
    do {
      Bucket.Page page = bucket.list(folder + "/", Bucket.Depth.ALL, token);
      for (Bucket.Entry object : page.objects()) {
        var key = ObjectKey.parse(object.key()).filter(it -> it.folder().equals(folder));
        if (key.isPresent()) {
          sizes.remove(key.get(), object.sizeBytes());
          highest = Math.max(highest, key.get().generation());
        }
      }
      token = page.nextToken();
    } while (!token.equals(Bucket.NO_TOKEN));
    return highest;
  }

  /** Gets the manifest, and checks the pieces with these offsets. Throws for a lost manifest. */
  public static Confirmation confirm(
      Bucket bucket, TierPointer pointer, long fromOffset, long toOffset) {
    Manifest manifest =
        TierObjects.manifest(bucket, ObjectKey.parse(pointer.manifest()).orElseThrow());
    return confirm(bucket, manifest, fromOffset, toOffset);
  }

  static Confirmation confirm(Bucket bucket, Manifest manifest, long fromOffset, long toOffset) {
    List<Piece> pieces =
        manifest.from(fromOffset).stream()
            .takeWhile(piece -> piece.baseOffset() < toOffset)
            .toList();
    Optional<Loss> loss = firstLoss(bucket, pieces);
    long end =
        loss.map(it -> it.piece().baseOffset()).orElse(Math.min(toOffset, manifest.endOffset()));
    return new Confirmation(Math.max(fromOffset, end), loss);
  }

  private static Optional<Loss> firstLoss(Bucket bucket, List<Piece> pieces) {
    if (pieces.size() > MAX_PROBED_PIECES) {
      var check =
          new TierStep.Check(pieces.get(0).key().folder(), Optional.empty(), pieces, Set.of());
      return compare(bucket, check).losses().stream().findFirst();
    }
    return pieces.stream().flatMap(piece -> probe(bucket, piece).stream()).findFirst();
  }

  private static Optional<Loss> probe(Bucket bucket, Piece piece) {
    return lossOf(() -> TierObjects.checkSize(bucket, piece))
        .or(() -> lossOf(() -> TierObjects.meta(bucket, piece)))
        .map(sentence -> new Loss(piece, sentence));
  }

  /** Tries twice, because bytes may be damaged on their way. */
  private static Optional<String> lossOf(Runnable get) {
    return attempt(get).flatMap(first -> attempt(get));
  }

  private static Optional<String> attempt(Runnable get) {
    try {
      get.run();
      return Optional.empty();
    } catch (BucketException | ApiException failure) {
      if (!TierObjects.isLost(failure)) {
        throw failure;
      }
      return Optional.of(failure.getMessage());
    }
  }
}
