package io.gofka.log.tier.restore;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Reads folders of the bucket, and ignores all that no broker has named. It holds one page and one
 * partition's manifests at a time. Methods block, and throw {@link BucketException} if the bucket
 * fails: only an answer proves that something is missing.
 *
 * @param checkTime throws when the time is over
 */
public record BucketSearch(Bucket bucket, Runnable checkTime) {
  /** Of topics in one list, and of partitions in one topic. */
  static final int MAX_FOLDERS = 10_000;

  /** Tried for one partition. Leaders delete a manifest a minute after the next one. */
  private static final int MAX_MANIFESTS = 10;

  private static final Pattern CLUSTER = Pattern.compile("[\\w-]{22}");
  private static final Pattern TOPIC = Pattern.compile("[\\w.-]+-[0-9a-f]{8}");
  private static final Pattern PARTITION = Pattern.compile("0|[1-9][0-9]{0,8}");
  private static final Comparator<ObjectKey> HIGHEST_FIRST =
      Comparator.comparingLong(ObjectKey::generation)
          .thenComparingInt(ObjectKey::leaderEpoch)
          .thenComparingInt(ObjectKey::random)
          .reversed();

  /**
   * The folders of topics, of all clusters.
   *
   * @param topic empty for all
   */
  public List<String> folders(String topic) {
    Pattern names =
        topic.isEmpty() ? TOPIC : Pattern.compile(Pattern.quote(topic) + "-[0-9a-f]{8}");
    List<String> found = new ArrayList<>();
    for (String cluster : children("", "", CLUSTER)) {
      children(cluster + "/", topic, names).forEach(name -> add(found, cluster + "/" + name));
    }
    return found;
  }

  public List<Integer> partitions(String folder) {
    return children(folder + "/", "", PARTITION).stream().map(Integer::valueOf).sorted().toList();
  }

  /**
   * The highest manifest whose objects all exist. Without such a one, it is the highest that can be
   * read, with its last pieces that exist without a hole between them.
   */
  public FoundPartition partition(String topicFolder, int index) {
    TreeMap<ObjectKey, Bucket.Entry> manifests = new TreeMap<>(HIGHEST_FIRST);
    TreeMap<ObjectKey, Bucket.Entry> lastPiece = new TreeMap<>(HIGHEST_FIRST);
    objects(
        ObjectKey.folderOf(topicFolder, index),
        (key, entry) -> {
          var kept = key.kind() == Kind.MANIFEST ? manifests : lastPiece;
          kept.put(key, entry);
          if (kept.size() > (key.kind() == Kind.MANIFEST ? MAX_MANIFESTS : 1)) {
            kept.pollLastEntry();
          }
        });
    FoundPartition found = FoundPartition.none(index);
    List<String> problems = new ArrayList<>();
    for (var candidate : manifests.entrySet()) {
      Manifest manifest = read(candidate.getKey(), candidate.getValue(), problems).orElse(null);
      if (manifest == null) {
        continue;
      }
      List<Piece> lost = lostPieces(manifest);
      if (lost.isEmpty() || found.topic().isEmpty()) {
        long writtenMs = candidate.getValue().modifiedTimestampMs();
        found = lastRun(index, candidate.getKey(), manifest, lost, writtenMs);
      }
      if (lost.isEmpty()) {
        break;
      }
      ObjectKey last = lost.get(lost.size() - 1).key();
      problems.add("The object " + last + " or its meta is missing or has another size.");
    }
    if (problems.isEmpty()
        && !lastPiece.isEmpty()
        && lastPiece.firstKey().generation() > found.pointer().generation()) {
      problems.add("No manifest lists the later upload " + lastPiece.firstKey().as(Kind.LOG) + ".");
    }
    return problems.isEmpty() ? found : found.with(problems.get(0));
  }

  /** If all pieces are lost, the partition is empty and keeps its end. */
  private static FoundPartition lastRun(
      int index, ObjectKey key, Manifest manifest, List<Piece> lost, long writtenMs) {
    long end = manifest.endOffset();
    int last = lost.size() - 1;
    while (last >= 0 && lost.get(last).endOffset() == end) {
      end = lost.get(last--).baseOffset();
    }
    long start = last < 0 ? manifest.startOffset() : lost.get(last).endOffset();
    return start < end || lost.isEmpty()
        ? FoundPartition.of(index, key, manifest.until(end), start, writtenMs)
        : FoundPartition.of(index, key, manifest, manifest.endOffset(), writtenMs);
  }

  private Optional<Manifest> read(ObjectKey key, Bucket.Entry entry, List<String> problems) {
    try {
      return Optional.of(
          entry.sizeBytes() == 0 // Its GET would fail as if the bucket did.
              ? Manifest.decode(key, ByteBuffer.allocate(0))
              : TierObjects.manifest(bucket, key));
    } catch (ApiException | BucketException unreadable) {
      if (unreadable instanceof BucketException failed && !failed.isMissingObject()) {
        throw failed;
      }
      problems.add(unreadable.getMessage());
      return Optional.empty();
    }
  }

  /** Lists anew, since a listing that has seen the manifest may have passed its piece too early. */
  private List<Piece> lostPieces(Manifest manifest) {
    List<Piece> pieces = manifest.from(manifest.startOffset());
    Map<ObjectKey, Long> missing = new HashMap<>();
    for (Piece piece : pieces) {
      missing.put(piece.key(), (long) piece.sizeBytes());
      missing.put(piece.metaKey(), (long) piece.metaBytes());
    }
    pieces.stream()
        .map(piece -> piece.key().folder())
        .distinct()
        .forEach(folder -> objects(folder, (key, entry) -> missing.remove(key, entry.sizeBytes())));
    return pieces.stream()
        .filter(piece -> missing.containsKey(piece.key()) || missing.containsKey(piece.metaKey()))
        .toList();
  }

  private void objects(String folder, BiConsumer<ObjectKey, Bucket.Entry> each) {
    pages(
        folder + "/",
        page -> {
          for (Bucket.Entry entry : page.objects()) {
            ObjectKey.parse(entry.key()).ifPresent(key -> each.accept(key, entry));
          }
        });
  }

  private List<String> children(String parent, String beginning, Pattern names) {
    List<String> found = new ArrayList<>();
    pages(
        parent + beginning,
        page ->
            page.folders().stream()
                .map(folder -> folder.substring(parent.length(), folder.length() - 1))
                .filter(names.asMatchPredicate())
                .forEach(name -> add(found, name)));
    return found;
  }

  private static void add(List<String> found, String folder) {
    if (found.size() == MAX_FOLDERS) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "The search finds more than 10,000 folders. Give a topic's name or folder; it may have"
              + " that many partitions.");
    }
    found.add(folder);
  }

  private void pages(String prefix, Consumer<Bucket.Page> each) {
    String token = Bucket.NO_TOKEN;
    do {
      checkTime.run();
      Bucket.Page page = bucket.list(prefix, Bucket.Depth.ONE_LEVEL, token);
      each.accept(page);
      token = page.nextToken();
    } while (!token.equals(Bucket.NO_TOKEN));
  }
}
