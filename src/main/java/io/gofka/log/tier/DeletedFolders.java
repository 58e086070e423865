package io.gofka.log.tier;

import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bucket.Bucket;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * When to empty the folders of deleted and disabled topics, and when to forget them. Only folders
 * that the image names are touched. Without I/O or clock; one step at a time.
 *
 * <p>A folder is emptied twice, because a deposed leader's PUT may land late. A broker that takes
 * over begins anew, so two brokers that both work on a folder do no harm.
 */
final class DeletedFolders {
  static final long SECOND_PASS_AFTER_MS = 3_600_000;
  static final long RETRY_MS = 10_000;

  /** Deletes the objects of one page of a listing. */
  record EmptyPage(String folder, String token) {
    /** On a worker; gives the next token. */
    String run(Bucket bucket) {
      Bucket.Page page = bucket.list(folder + "/", Bucket.Depth.ALL, token);
      page.objects().forEach(object -> bucket.delete(object.key()));
      return page.nextToken();
    }
  }

  private record Progress(int passes, String token, long atMs) {}

  private final int brokerId;
  private final Map<String, Progress> folders = new TreeMap<>();
  private boolean isWorking;

  DeletedFolders(int brokerId) {
    this.brokerId = brokerId;
  }

  void onImage(ClusterImage image, long nowMs) {
    Set<String> deleted = image.tiers().deletedFolders().keySet();
    Set<String> own = !deleted.isEmpty() && isInCharge(image) ? deleted : Set.of();
    folders.keySet().retainAll(own);
    own.forEach(folder -> folders.putIfAbsent(folder, new Progress(0, Bucket.NO_TOKEN, nowMs)));
  }

  /**
   * Once no topic is tiered, there may be brokers without a bucket. While they have different ones,
   * nobody knows which has the folder.
   */
  private boolean isInCharge(ClusterImage image) {
    var buckets =
        image.brokers().values().stream().flatMap(it -> BrokerBucket.in(it.features()).stream());
    return buckets.distinct().count() == 1
        && brokerId
            == image.brokers().values().stream()
                .filter(
                    broker -> broker.isActive() && BrokerBucket.in(broker.features()).isPresent())
                .mapToInt(BrokerImage::id)
                .min()
                .orElse(-1);
  }

  /** Folders take turns. Answered by {@link #onDone} or {@link #onFailed}. */
  Optional<EmptyPage> next(long nowMs) {
    if (isWorking) {
      return Optional.empty();
    }
    Optional<EmptyPage> step =
        folders.entrySet().stream()
            .filter(each -> each.getValue().passes() < 2 && each.getValue().atMs() <= nowMs)
            .min(Comparator.comparingLong(each -> each.getValue().atMs()))
            .map(each -> new EmptyPage(each.getKey(), each.getValue().token()));
    isWorking = step.isPresent();
    return step;
  }

  void onDone(EmptyPage step, String nextToken, long nowMs) {
    boolean isLast = nextToken.equals(Bucket.NO_TOKEN);
    proceed(step, isLast ? 1 : 0, nextToken, isLast ? nowMs + SECOND_PASS_AFTER_MS : nowMs);
  }

  /** The listing begins anew, because a server may refuse an old token for ever. */
  void onFailed(EmptyPage step, long nowMs) {
    proceed(step, 0, Bucket.NO_TOKEN, nowMs + RETRY_MS);
  }

  private void proceed(EmptyPage step, int passes, String token, long atMs) {
    isWorking = false;
    Progress before = folders.get(step.folder());
    if (before != null && before.token().equals(step.token())) {
      folders.put(step.folder(), new Progress(before.passes() + passes, token, atMs));
    }
  }

  /** Those whose records are to be dropped, until the image shows that. */
  List<String> emptied(int most) {
    return folders.keySet().stream()
        .filter(it -> folders.get(it).passes() >= 2)
        .limit(most)
        .toList();
  }
}
