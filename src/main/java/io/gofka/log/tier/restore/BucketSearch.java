package io.gofka.log.tier.restore;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.MarkObject;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.Mark;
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
 */
public record BucketSearch(Bucket bucket) {
  /** Of topics in one list, and of partitions in one topic. */
  static final int MAX_FOLDERS = 10_000;

  /** Of clusters with the same id. */
  private static final int MAX_HISTORIES = 100;

  private static final Pattern CLUSTER = Pattern.compile("[\\w-]{22}");
  private static final Pattern TOPIC = Pattern.compile("[\\w.-]+-[0-9a-f]{8}");
  private static final Pattern PARTITION = Pattern.compile("0|[1-9][0-9]{0,8}");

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

  /** The folders of one cluster's topics. */
  public List<String> foldersOf(String clusterId) {
    List<String> found = new ArrayList<>();
    children(clusterId + "/", "", TOPIC, name -> found.add(clusterId + "/" + name));
    return found;
  }

  public List<Integer> partitions(String folder) {
    return children(folder + "/", "", PARTITION).stream().map(Integer::valueOf).sorted().toList();
  }

  /** The history's last uploads that have no hole between them. */
  public FoundPartition partition(String topicFolder, int index, History history) {
    return new PartitionSearch(this, topicFolder, index).latest(history);
  }

  /** All of the history's uploads, also before a lost object. */
  public FoundPartition wholePartition(String topicFolder, int index, History history) {
    return new PartitionSearch(this, topicFolder, index).whole(history);
  }

  /** The whole partition as it was before its last upload. */
  public FoundPartition before(String topicFolder, FoundPartition last, History history) {
    return new PartitionSearch(this, topicFolder, last.index())
        .wholeBefore(last.pointer().generation(), history);
  }

  /** False for a folder into which somebody has copied topics' folders. */
  static boolean isClusterId(String owner) {
    return CLUSTER.matcher(owner).matches();
  }

  /**
   * Of the clusters that may write to the folder, the highest round first; at least {@link
   * History#UNMARKED}.
   */
  public List<History> histories(String topicFolder) {
    while (true) {
      try {
        return readHistories(topicFolder.substring(0, Math.max(0, topicFolder.lastIndexOf('/'))));
      } catch (BucketException failed) {
        if (!failed.isMissingObject()) { // Otherwise a running cluster has replaced its mark.
          throw failed;
        }
      }
    }
  }

  private List<History> readHistories(String owner) {
    TreeMap<Mark, Bucket.Entry> marks =
        new TreeMap<>(Comparator.comparingLong(Mark::round).thenComparingLong(Mark::run));
    Map<Long, Mark> lastOfRun = new HashMap<>();
    pages(
        MarkObject.prefix(owner),
        page -> {
          for (Bucket.Entry entry : page.objects()) {
            MarkObject.parse(entry.key())
                .ifPresent(
                    mark -> {
                      Optional.ofNullable(lastOfRun.put(mark.run(), mark)).ifPresent(marks::remove);
                      marks.put(mark, entry);
                    });
          }
        });
    List<History> histories = new ArrayList<>();
    marks
        .descendingMap()
        .forEach(
            (mark, entry) -> {
              if (histories.size() < MAX_HISTORIES
                  && histories.stream().noneMatch(later -> later.issued(mark))) {
                histories.add(new History(mark, entry.modifiedTimestampMs(), lineage(entry)));
              }
            });
    return histories.isEmpty() ? List.of(History.UNMARKED) : histories;
  }

  private Optional<Lineage> lineage(Bucket.Entry mark) {
    if (mark.sizeBytes() == 0 || mark.sizeBytes() > MarkObject.MAX_BYTES) {
      return Optional.empty();
    }
    ByteBuffer bytes = ByteBuffer.allocate((int) mark.sizeBytes());
    bucket.get(mark.key(), 0, bytes);
    return MarkObject.decode(bytes.flip());
  }

  /** Empty if the object is missing. */
  public Optional<Bucket.Entry> entry(ObjectKey key) {
    List<Bucket.Entry> found = new ArrayList<>();
    pages(
        key.toString(),
        page ->
            page.objects().stream()
                .filter(entry -> entry.key().equals(key.toString()))
                .forEach(found::add));
    return found.stream().findAny();
  }

  /** Lists anew, since a listing that has seen the manifest may have passed its piece too early. */
  public List<Piece> lost(List<Piece> pieces) {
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

  /** Gets the meta, because a listing doesn't show changed bytes. */
  boolean hasReadableMeta(Piece piece) {
    return TierObjects.unlessLost(() -> TierObjects.meta(bucket, piece)).isPresent();
  }

  void objects(String folder, BiConsumer<ObjectKey, Bucket.Entry> each) {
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
    children(parent, beginning, names, name -> add(found, name));
    return found;
  }

  private void children(String parent, String beginning, Pattern names, Consumer<String> each) {
    pages(
        parent + beginning,
        page ->
            page.folders().stream()
                .map(folder -> folder.substring(parent.length(), folder.length() - 1))
                .filter(names.asMatchPredicate())
                .forEach(each));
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
      Bucket.Page page = bucket.list(prefix, Bucket.Depth.ONE_LEVEL, token);
      each.accept(page);
      token = page.nextToken();
    } while (!token.equals(Bucket.NO_TOKEN));
  }
}
