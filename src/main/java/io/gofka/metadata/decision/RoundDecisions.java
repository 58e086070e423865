package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.record.TierRecords;
import io.gofka.protocol.message.BeginRoundCommand;
import io.gofka.protocol.message.BeginRoundReply;
import io.gofka.protocol.message.BeginRoundReply.IssuedMark;
import io.gofka.protocol.message.BucketMarkRecord;
import io.gofka.protocol.message.FinishRoundCommand;
import io.gofka.protocol.message.FinishRoundReply;
import io.gofka.protocol.message.FolderLoanRecord;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Issues marks, and judges the listings of marks. A mark is committed before it is put, so a listed
 * mark that these controllers have not issued comes from a copy of the cluster.
 */
final class RoundDecisions {
  /** Further folders are left to the next round. */
  private static final int MAX_FOLDER_RECORDS = 1_000;

  private RoundDecisions() {}

  /** See {@link io.gofka.metadata.command.Commands#BEGIN_ROUND}. */
  static Decision<BeginRoundReply> begin(ClusterImage image, BeginRoundCommand command) {
    List<MetadataRecord> records = new ArrayList<>();
    checkLocation(image, command.location());
    long round = image.tiers().lineage().lastRound() + 1;
    records.add(new BucketMarkRecord().round(round).run(command.run()));
    BucketOwnership ownership = image.tiers().ownership();
    if (command.claim() && ownership.lastMark().isPresent()) {
      // Other rounds may miss the removed marks and loans before the claim ends, if it ever ends.
      records.add(TierRecords.ownership(ownership.withClaimAfter(round - 1)));
    }
    BeginRoundReply reply = new BeginRoundReply().round(round);
    image
        .tiers()
        .lineage()
        .lastRounds()
        .forEach((run, last) -> reply.earlierMarks().add(new IssuedMark().round(last).run(run)));
    return new Decision<>(records, reply);
  }

  /** See {@link io.gofka.metadata.command.Commands#FINISH_ROUND}. */
  static Decision<FinishRoundReply> finish(ClusterImage image, FinishRoundCommand command) {
    checkLocation(image, command.location());
    TiersImage tiers = image.tiers();
    Mark mark = new Mark(command.round(), command.run());
    // A listing from before a claim may show the marks that the claim has removed.
    if (!tiers.isOwn(mark) || mark.round() <= tiers.ownership().lastClaim().round()) {
      throw new ApiException(
          ErrorCode.INVALID_UPDATE_VERSION, "the mark " + mark + " is outdated; try again");
    }
    DeleteDelay delay = DeleteDelay.of(image);
    BucketOwnership next = judged(tiers, mark, command, delay);
    Set<String> lent = Set.copyOf(command.lentFolders());
    List<MetadataRecord> records = new ArrayList<>(List.of(TierRecords.ownership(next)));
    tiers
        .deletedFolders()
        .forEach(
            (folder, deleted) -> {
              if (!deleted.isEmptying()
                  && !lent.contains(folder)
                  && next.hasWaited(deleted.sinceQuietMs(), delay)
                  && records.size() <= MAX_FOLDER_RECORDS) {
                records.add(TierRecords.deletedFolder(folder, DeletedFolder.EMPTYING));
              }
            });
    changedLoans(tiers, command, next.quietMs()).stream()
        .limit(MAX_FOLDER_RECORDS)
        .forEach(records::add);
    return new Decision<>(
        records,
        new FinishRoundReply().conflict(next.hasConflict()).claimRound(next.lastClaim().round()));
  }

  private static BucketOwnership judged(
      TiersImage tiers, Mark mark, FinishRoundCommand command, DeleteDelay delay) {
    BucketOwnership before = tiers.ownership();
    List<String> foreign =
        command.marks().stream()
            .map(listed -> new Mark(listed.round(), listed.run()))
            .filter(listed -> !tiers.isOwn(listed))
            .map(listed -> "mark " + listed)
            .toList();
    if (foreign.isEmpty() && !command.claim()) {
      foreign = before.foreignSigns();
    }
    boolean isLatest = mark.round() > before.lastRound();
    long quietMs = before.quietMs();
    // Rounds that overlap, and a command that arrives twice, must not count the same time twice.
    if (foreign.isEmpty() && isLatest && command.previousRound() == before.lastRound()) {
      quietMs += Math.max(0, Math.min(command.elapsedMs(), delay.roundIntervalMs()));
    }
    return new BucketOwnership(
        command.location(),
        isLatest ? Optional.of(mark) : before.lastMark(),
        quietMs,
        command.claim()
            ? new BucketOwnership.Claim(tiers.lineage().lastRound(), quietMs)
            : before.lastClaim(),
        foreign,
        command.lentFolders());
  }

  /**
   * A loan outlasts its last use by the delete delay, because a copy of this cluster may need it.
   */
  private static List<FolderLoanRecord> changedLoans(
      TiersImage tiers, FinishRoundCommand command, long quietMs) {
    Set<String> used = tiers.borrowedFolders();
    Set<String> returned = Set.copyOf(command.returnedFolders());
    List<FolderLoanRecord> records = new ArrayList<>();
    for (String folder : used) {
      if (tiers.loans().getOrDefault(folder, 0L) != TiersImage.IN_USE) {
        records.add(new FolderLoanRecord().folder(folder).unusedSinceQuietMs(TiersImage.IN_USE));
      }
    }
    tiers
        .loans()
        .minusAll(used)
        .forEach(
            (folder, unusedSince) -> {
              if (unusedSince == TiersImage.IN_USE) {
                records.add(new FolderLoanRecord().folder(folder).unusedSinceQuietMs(quietMs));
              } else if (returned.contains(folder)) {
                records.add(new FolderLoanRecord().folder(folder).returned(true));
              }
            });
    return records;
  }

  /** Once no topic is tiered, there may be brokers without a bucket. */
  private static void checkLocation(ClusterImage image, String location) {
    boolean isRegistered =
        image.brokers().values().stream()
            .flatMap(broker -> broker.facts().bucket().stream())
            .anyMatch(location::equals);
    if (!isRegistered || BrokerBucket.locationCount(image) != 1) {
      throw new ApiException(
          ErrorCode.INVALID_CONFIG,
          BrokerBucket.whyNotShared(image).orElse("no broker is registered with " + location));
    }
  }
}
