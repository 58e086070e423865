package io.gofka.log.tier.owner;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.format.MarkObject;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.Mark;
import io.gofka.platform.bucket.BucketException;
import io.gofka.protocol.message.BeginRoundCommand;
import io.gofka.protocol.message.BeginRoundReply;
import io.gofka.protocol.message.BeginRoundReply.IssuedMark;
import io.gofka.protocol.message.FinishRoundCommand;
import io.gofka.protocol.message.FinishRoundCommand.ListedMark;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * One broker's rounds of marks, one at a time. In a round, the controllers commit a mark, the
 * broker puts it and lists all marks, and the controllers judge that listing. Then the broker
 * removes this cluster's older marks.
 */
final class RoundsShell {

  /** What a round has found. */
  record Verdict(boolean hasConflict, long claimRound, Set<String> lentFolders) {}

  private enum Purpose {
    CHECK,
    CLAIM
  }

  private final OwnerCallsShell calls;
  private final RandomGenerator random;
  private final int brokerId;
  private final LoansShell loans;
  private Future<?> latest = Future.succeededFuture();
  private long run;
  private boolean hadConflict;
  private long firstOwnRound = Long.MAX_VALUE;
  private long seenRound = -1;
  private long seenAtMs;

  RoundsShell(OwnerCallsShell calls, int brokerId, LoansShell loans, RandomGenerator random) {
    this.calls = calls;
    this.brokerId = brokerId;
    this.loans = loans;
    this.random = random;
    this.run = random.nextLong();
  }

  void onImage() {
    BucketOwnership ownership = calls.image().tiers().ownership();
    if (ownership.lastRound() != seenRound) {
      seenRound = ownership.lastRound();
      seenAtMs = calls.nowMs();
    }
    if (ownership.hasConflict() && !hadConflict) {
      run =
          random.nextLong(); // A copy of this process's memory would take the old run for its own.
    }
    hadConflict = ownership.hasConflict();
  }

  /** Whether the image has a mark that this process has put, or a later mark. */
  boolean hasMarked() {
    return seenRound >= firstOwnRound;
  }

  boolean isRunning() {
    return !latest.isComplete();
  }

  /** Since the image has shown the last round of any broker. */
  long idleMs() {
    return calls.nowMs() - seenAtMs;
  }

  /** A round that begins after this call. */
  Future<Verdict> check() {
    return enqueue(Purpose.CHECK);
  }

  /** A round that removes other clusters' marks and loans, and accepts a new location. */
  Future<Verdict> claim() {
    return enqueue(Purpose.CLAIM);
  }

  private Future<Verdict> enqueue(Purpose purpose) {
    Future<Verdict> round = latest.transform(ended -> round(purpose));
    latest = round;
    return round;
  }

  private Future<Verdict> round(Purpose purpose) {
    ClusterImage image = calls.image();
    String location = location();
    var begin = new BeginRoundCommand().location(location).run(run).claim(purpose == Purpose.CLAIM);
    // The first listing also keeps an outage of the bucket from filling the metadata with marks.
    return calls
        .call(
            bucket ->
                purpose == Purpose.CHECK
                    && MarkListing.read(bucket, image.clusterId())
                        .isNewLocation(bucket, image, location))
        .compose(
            isNew ->
                isNew
                    ? Future.failedFuture(newLocation(image, location))
                    : calls.ask(Commands.BEGIN_ROUND, begin))
        .compose(
            issued -> {
              Mark mark = new Mark(issued.round(), begin.run());
              return putAndList(mark, lineage(issued).with(mark), purpose)
                  .compose(listing -> finish(mark, listing, purpose));
            });
  }

  /** Not the image's, which may lack the latest marks: a restore would take them for a copy's. */
  private static Lineage lineage(BeginRoundReply issued) {
    Lineage lineage = Lineage.EMPTY;
    for (IssuedMark earlier : issued.earlierMarks()) {
      lineage = lineage.with(new Mark(earlier.round(), earlier.run()));
    }
    return lineage;
  }

  String location() {
    return calls
        .image()
        .broker(brokerId)
        .flatMap(broker -> broker.facts().bucket())
        .orElseThrow(
            () ->
                new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "this broker is not registered"));
  }

  private static BucketException newLocation(ClusterImage image, String location) {
    String before = image.tiers().ownership().location();
    return new BucketException(
        ("Uploads and deletions wait, because %s lacks this cluster's latest objects%s. Correct"
                + " the bucket and the prefix, or copy the folder %s there. To begin there"
                + " without the objects, run `gofka tiered claim`.")
            .formatted(
                location,
                before.isEmpty() ? "" : ", which were put into " + before,
                image.clusterId()));
  }

  private Future<MarkListing> putAndList(Mark mark, Lineage lineage, Purpose purpose) {
    String clusterId = calls.image().clusterId();

    return calls.call(
        bucket -> {
          bucket.put(MarkObject.key(clusterId, mark), MarkObject.encode(lineage));
          MarkListing listing = MarkListing.read(bucket, clusterId);
          // Another broker's later round may have removed the mark already.
          if (listing.marksThat(listed -> listed.round() >= mark.round()).isEmpty()) {
            throw new BucketException(
                "The bucket's listing lacks the mark that was just put. Use a server whose listings show all finished uploads.");
          }
          if (purpose == Purpose.CHECK) {
            return listing;
          }
          listing
              .marksThat(listed -> !lineage.issued(listed))
              .forEach(foreign -> bucket.delete(MarkObject.key(clusterId, foreign)));
          listing.loans().forEach(loan -> bucket.delete(loan.toString()));
          return new MarkListing(Map.of(), Set.of());
        });
  }

  private Future<Verdict> finish(Mark mark, MarkListing listing, Purpose purpose) {
    var command =
        new FinishRoundCommand()
            .location(location())
            .round(mark.round())
            .run(mark.run())
            .marks(
                listing.marks().keySet().stream()
                    .map(listed -> new ListedMark().round(listed.round()).run(listed.run()))
                    .toList())
            .lentFolders(List.copyOf(listing.lentFolders()))
            .returnedFolders(loans.takeReturned())
            .previousRound(seenRound)
            .elapsedMs(idleMs())
            .claim(purpose == Purpose.CLAIM);
    return calls
        .ask(Commands.FINISH_ROUND, command)
        .compose(
            reply -> {
              firstOwnRound = Math.min(firstOwnRound, mark.round());
              return removeMarksBefore(mark, listing)
                  .map(new Verdict(reply.conflict(), reply.claimRound(), listing.lentFolders()));
            });
  }

  private Future<Void> removeMarksBefore(Mark mark, MarkListing listing) {
    ClusterImage image = calls.image();
    List<Mark> older =
        listing.marksThat(listed -> listed.round() < mark.round() && image.tiers().isOwn(listed));
    return calls.change(
        bucket -> older.forEach(own -> bucket.delete(MarkObject.key(image.clusterId(), own))));
  }
}
