package io.gofka.log.tier.restore;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.internals.Contexts;
import io.gofka.log.tier.restore.FoundFolder.Plan;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.protocol.message.RestoreTopicResponse.RestorableFolder;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Searches the bucket on workers of its own, several folders and partitions at a time. */
public final class RestoreVerticle extends BusVerticle {
  /** The remedy when nothing is found. */
  public static final String SAME_BUCKET =
      "For another cluster's topics, the brokers' gofka.remote.bucket and gofka.remote.prefix must be the old cluster's.";

  /** With the number of folders that the time didn't suffice for. */
  public record Listed(List<RestorableFolder> folders, int unexamined) {}

  /**
   * This cluster's deleted topics, and other clusters' folders. Errors: KAFKA_STORAGE_ERROR,
   * REQUEST_TIMED_OUT; POLICY_VIOLATION for too many folders or searches.
   */
  public static final Address<RestoreQuery, Listed> LIST_FOLDERS =
      new Address<>("tier.list-folders");

  /**
   * How to restore the request's source. Errors: the same, and those of {@link FoundFolder#plan};
   * RESOURCE_NOT_FOUND; INVALID_REQUEST for a name with several folders, or a folder with several
   * histories.
   */
  public static final Address<RestoreQuery, Plan> PLAN_RESTORE = new Address<>("tier.plan-restore");

  /** Replies with notes for the user. Fails if the bucket doesn't answer in time. */
  public static final Address<Borrowing, List<String>> BORROW = new Address<>("tier.borrow");

  private static final String NO_ANSWER = "The bucket didn't answer in time.";
  private static final int THREADS = 8;
  private static final int MAX_SEARCHES = 16;
  private static final int MAX_TIMEOUT_MS = 3_600_000;

  /** For each folder of a list. */
  private static final int MAX_NOTES = 3;

  private final Bucket bucket;
  private final Clock clock;
  private WorkerExecutor workers;
  private int searches;

  public RestoreVerticle(Bus bus, Bucket bucket, Clock clock) {
    super(bus);
    this.bucket = bucket;
    this.clock = clock;
  }

  @Override
  public Future<?> start() {
    workers =
        vertx.createSharedWorkerExecutor("tier-restore", THREADS, MAX_TIMEOUT_MS, MILLISECONDS);
    return handlers
        .serve(LIST_FOLDERS, asked -> run(asked, Search::list))
        .compose(next -> handlers.serve(PLAN_RESTORE, asked -> run(asked, Search::plan)))
        .compose(next -> handlers.serve(BORROW, this::borrow));
  }

  private Future<List<String>> borrow(Borrowing asked) {
    long deadlineMs = clock.nowMs() + asked.maxWaitMs();
    Runnable checkTime =
        () -> {
          if (clock.nowMs() >= deadlineMs) {
            throw new BucketException(NO_ANSWER);
          }
        };
    var search = new BucketSearch(new TimeLimitedBucket(bucket, checkTime));
    return Contexts.timeout(
            workers.executeBlocking(() -> asked.putKeys(search, clock.timestampMs()), false),
            asked.maxWaitMs())
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof TimeoutException
                        ? new ApiException(ErrorCode.REQUEST_TIMED_OUT, NO_ANSWER)
                        : cause));
  }

  private <T> Future<T> run(RestoreQuery asked, Function<Search, Future<T>> task) {
    if (searches >= MAX_SEARCHES) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION, "Too many restores are running. Try again after them.");
    }
    searches++;
    Search search = new Search(asked);
    return task.apply(search)
        .andThen(
            done -> {
              searches--;
              search.deadlineMs = clock.nowMs(); // Ends the work that a failure has left queued.
            });
  }

  private final class Search {
    private final RestoreQuery asked;
    private final Set<String> own;
    private final BucketSearch search =
        new BucketSearch(new TimeLimitedBucket(bucket, this::checkTime));
    private final Map<String, DeletedFolder> deleted = new TreeMap<>();
    private volatile long deadlineMs;
    private int unexamined;

    Search(RestoreQuery asked) {
      this.asked = asked;
      deadlineMs = clock.nowMs() + Math.min(asked.maxWaitMs(), MAX_TIMEOUT_MS);
      own = new HashSet<>(asked.tiers().deletedFolders().keySet());
      asked.tiers().topics().values().forEach(topic -> own.add(topic.folder()));
      if (asked.tiers().ownership().lastMark().isPresent()) {
        deleted.putAll(asked.tiers().deletedFolders());
        deleted.values().removeIf(folder -> !folder.isRestorable());
      }
    }

    Future<Listed> list() {
      List<RestorableFolder> listed = new ArrayList<>();
      Consumer<FolderHistories> add =
          found -> {
            var folder = found.listed(asked, clock.timestampMs());
            int more = folder.notes().size() - MAX_NOTES;
            if (more > 1) {
              folder.notes().subList(MAX_NOTES, MAX_NOTES + more).clear();
              folder.notes().add("A restore shows " + more + " more notes.");
            }
            listed.add(folder);
          };
      return restorableFolders("")
          .compose(folders -> examine(folders, add))
          .recover(
              cause ->
                  cause instanceof ApiException refused
                          && refused.errorCode() == ErrorCode.REQUEST_TIMED_OUT
                          && !listed.isEmpty()
                      ? Future.succeededFuture()
                      : Future.failedFuture(cause))
          .map(done -> new Listed(listed, unexamined));
    }

    Future<Plan> plan() {
      String source = asked.source();
      List<FolderHistories> found = new ArrayList<>();
      Future<List<String>> folders =
          source.contains("/")
              ? Future.succeededFuture(List.of(source.replaceFirst("/$", "")))
              : restorableFolders(source);
      return folders
          .compose(all -> examine(all, found::add))
          .map(done -> only(found).chosen(asked.history()).plan(asked, own, clock.timestampMs()));
    }

    private FolderHistories only(List<FolderHistories> found) {
      String source = "'" + ClientName.shown(asked.source()) + "'";
      String list = " `gofka tiered restore` lists the folders.";
      if (found.isEmpty()) {
        throw new ApiException(
            ErrorCode.RESOURCE_NOT_FOUND,
            "The bucket has no uploads of "
                + source
                + " that can be restored. A deleted topic stays for gofka.remote.delete.delay.ms. "
                + SAME_BUCKET
                + list);
      }
      if (found.size() > 1) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST,
            "Topic %s has %s folders: give one in place of the name.%s"
                .formatted(source, found.size(), list));
      }
      return found.get(0);
    }

    private Future<List<String>> restorableFolders(String topic) {
      return work(
          () ->
              Stream.concat(
                      deleted.keySet().stream()
                          .filter(it -> topic.isEmpty() || deleted.get(it).topic().equals(topic)),
                      search.folders(topic).stream().filter(it -> !own.contains(it)))
                  .toList());
    }

    private Future<Void> examine(List<String> folders, Consumer<FolderHistories> each) {
      unexamined = folders.size();
      if (folders.isEmpty()) {
        return Future.succeededFuture();
      }
      var next = folders.stream().limit(THREADS).map(this::examine).toList();
      return Future.all(next)
          .compose(
              done -> {
                next.stream().map(Future::result).filter(it -> !it.first().isEmpty()).forEach(each);
                return examine(folders.subList(next.size(), folders.size()), each);
              });
    }

    private Future<FolderHistories> examine(String folder) {
      if (deleted.containsKey(folder)) {
        return examineDeleted(folder, deleted.get(folder));
      }
      boolean ignoresMarks = asked.history().equals(Optional.of(History.UNMARKED.id()));
      return work(() -> search.partitions(folder))
          .compose(
              indexes ->
                  work(() -> ignoresMarks ? List.of(History.UNMARKED) : search.histories(folder))
                      .compose(histories -> examineForeign(folder, indexes, histories)));
    }

    private Future<FolderHistories> examineDeleted(String folder, DeletedFolder kept) {
      List<Integer> indexes = IntStream.range(0, kept.pointers().size()).boxed().toList();
      return partitions(
              indexes,
              index ->
                  new PartitionSearch(search, folder, index)
                      .committed(
                          kept.pointers().get(index), asked.tiers().lineage()::mayHaveIssued))
          .map(found -> FolderHistories.of(new FoundFolder(folder, found, Optional.of(kept))));
    }

    /**
     * If no history has an upload, the folder belongs to a cluster whose marks a claim has removed.
     */
    private Future<FolderHistories> examineForeign(
        String folder, List<Integer> indexes, List<History> histories) {
      Map<History, FoundFolder> found = new LinkedHashMap<>();
      Future<Void> examined = Future.succeededFuture();
      for (History history : histories) {
        examined =
            examined
                .compose(
                    next -> partitions(indexes, index -> search.partition(folder, index, history)))
                .map(all -> found.put(history, new FoundFolder(folder, all)))
                .mapEmpty();
      }
      return examined.compose(
          done -> {
            if (!histories.contains(History.UNMARKED)) {
              found.values().removeIf(it -> !it.hasUploads());
            }
            return found.isEmpty()
                ? examineForeign(folder, indexes, List.of(History.UNMARKED))
                : Future.succeededFuture(new FolderHistories(found));
          });
    }

    private Future<List<FoundPartition>> partitions(
        List<Integer> indexes, IntFunction<FoundPartition> find) {
      return Future.all(indexes.stream().map(index -> work(() -> find.apply(index))).toList())
          .map(all -> all.list());
    }

    /** Answers at the deadline also if the bucket hangs, so that no topic is created later. */
    private <T> Future<T> work(Callable<T> call) {
      return Contexts.timeout(
              workers.executeBlocking(call, false), Math.max(1, deadlineMs - clock.nowMs()))
          .recover(
              cause ->
                  Future.failedFuture(
                      cause instanceof BucketException
                          ? new ApiException(ErrorCode.KAFKA_STORAGE_ERROR, cause.getMessage())
                          : cause instanceof TimeoutException ? timedOut() : cause));
    }

    private void checkTime() {
      if (clock.nowMs() >= deadlineMs) {
        throw timedOut();
      }
    }
  }

  private static ApiException timedOut() {
    return new ApiException(
        ErrorCode.REQUEST_TIMED_OUT,
        "The search of the bucket took too long, and nothing is changed. If `gofka tiered` shows"
            + " that the brokers reach it, give a larger --timeout.");
  }
}
