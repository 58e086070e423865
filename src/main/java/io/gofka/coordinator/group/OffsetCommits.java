package io.gofka.coordinator.group;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.message.CommitInTransaction;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.table.Group;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.group.table.HeapSizes;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Step;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.metadata.image.MirroredTopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Commits of offsets, within transactions or not, and the markers that end transactions: from the
 * request to the answer. Part of {@link GroupCoordinator}. Source: KIP-98, KIP-447, KIP-890.
 */
final class OffsetCommits {
  private final GroupOffsets offsets;
  private final GroupTable groups;
  private final Verifications verifications = new Verifications();

  OffsetCommits(GroupOffsets offsets, GroupTable groups) {
    this.offsets = offsets;
    this.groups = groups;
  }

  void commit(Step<GroupRecord> step, long requestId, CommitOffsets commit) {
    try {
      checkRequest(step, commit);
      // A commit without a generation begins a group that has only offsets.
      Group group =
          commit.generationId() < 0
              ? groups.get(commit.groupId())
              : groups.existing(commit.groupId());
      group.onCommit(step, withoutOversized(commit));
      commit.offsets().forEach(offset -> checkMirrored(commit.groupId(), offset));
    } catch (ApiException refused) {
      step.answer(requestId, sameForAll(commit, refused.errorCode()));
      return;
    }
    List<ErrorCode> codes = admit(step, commit, offsets::growth);
    List<OffsetRecord> records = offsets.records(commit, codes, step.timestampMs());
    if (records.isEmpty()) {
      step.answer(requestId, codes);
      return;
    }
    step.limitWait(requestId, sameForAll(commit, ErrorCode.COORDINATOR_NOT_AVAILABLE));
    step.append(
        records,
        track(
            requestId,
            commit,
            codes,
            records,
            offsets.inFlight(),
            later -> records.forEach(record -> offsets.apply(record, later.nowMs()))));
  }

  /**
   * @param partition the one of {@code __consumer_offsets} that these groups are in
   */
  void commit(
      Step<GroupRecord> step,
      long requestId,
      CommitInTransaction request,
      TopicIdPartition partition) {
    CommitOffsets commit = request.commit();
    try {
      checkRequest(step, commit);
    } catch (ApiException refused) {
      step.answer(requestId, sameForAll(commit, refused.errorCode()));
      return;
    }
    step.limitWait(requestId, sameForAll(commit, ErrorCode.COORDINATOR_NOT_AVAILABLE));
    if (request.verification().isEmpty()) {
      append(step, requestId, request.producer(), commit);
      return;
    }
    verifications.begin(
        step,
        new PartitionsInTransaction(
            request.transactionalId(),
            request.producer(),
            List.of(partition),
            request.verification().get()),
        (later, error) -> {
          if (error == ErrorCode.NONE) {
            append(later, requestId, request.producer(), commit);
          } else {
            later.answerUnlessLate(requestId, sameForAll(commit, error));
          }
        });
  }

  /**
   * The member is checked in the step of the append. If it loses its partitions later, their next
   * owner finds these offsets pending and waits for the end of the transaction.
   */
  private void append(
      Step<GroupRecord> step, long requestId, ProducerIdAndEpoch producer, CommitOffsets commit) {
    try {
      if (commit.generationId() >= 0 && groups.isNew(commit.groupId())) {
        throw new ApiException(
            commit.knowsMemberEpochs()
                ? ErrorCode.GROUP_ID_NOT_FOUND
                : ErrorCode.ILLEGAL_GENERATION,
            "Group " + commit.groupId() + " not found.");
      }
      groups.get(commit.groupId()).checkCommitInTransaction(withoutOversized(commit));
    } catch (ApiException refused) {
      step.answerUnlessLate(requestId, sameForAll(commit, refused.errorCode()));
      return;
    }
    List<ErrorCode> codes = admit(step, commit, offsets::growthInTransaction);
    List<OffsetRecord> records = offsets.records(commit, codes, step.timestampMs());
    if (records.isEmpty()) {
      step.answerUnlessLate(requestId, codes);
      return;
    }
    long producerId = producer.producerId();
    step.appendInTransaction(
        producer,
        records,
        track(
            requestId,
            commit,
            codes,
            records,
            offsets.inFlightInTransactions(),
            later -> records.forEach(record -> offsets.applyPending(producerId, record))));
  }

  /**
   * @throws ApiException COORDINATOR_NOT_AVAILABLE when too much waits for the log already
   */
  void endTransaction(Step<GroupRecord> step, long requestId, PartitionMarker marker) {
    step.checkRoom();
    verifications.onMarker(marker);
    step.limitWait(requestId, new Written(marker.partition(), ErrorCode.REQUEST_TIMED_OUT, -1));
    step.appendMarker(
        marker,
        (later, written) -> {
          if (written.error() == ErrorCode.NONE) {
            offsets.applyMarker(marker.producerId(), marker.type(), later.nowMs());
          }
          later.answerUnlessLate(requestId, written);
        });
  }

  /**
   * A mirror's commit may be late. This node's image may be late, too, so the state of the topic
   * doesn't suffice to protect a newer offset.
   */
  private void checkMirrored(String groupId, CommitOffsets.Offset offset) {
    if (offset.replaces().isEmpty()) {
      return;
    }
    var state = groups.image().mirrors().topic(offset.topicId()).map(MirroredTopicImage::state);
    if (!state.equals(Optional.of(MirroredTopicImage.State.COPYING))
        || !offsets.isUnchanged(groupId, offset)) {
      throw new ApiException(
          ErrorCode.INVALID_UPDATE_VERSION,
          "the mirror's offset in " + offset.partition() + " is outdated");
    }
  }

  /** An offset that is refused for its size doesn't have to belong to the member. */
  private CommitOffsets withoutOversized(CommitOffsets commit) {
    return new CommitOffsets(
        commit.groupId(),
        commit.generationId(),
        commit.memberId(),
        commit.groupInstanceId(),
        commit.retentionMs(),
        commit.offsets().stream()
            .filter(offset -> offsets.check(offset) == ErrorCode.NONE)
            .toList(),
        commit.knowsMemberEpochs());
  }

  private void checkRequest(Step<GroupRecord> step, CommitOffsets commit) {
    step.checkRoom();
    GroupNames.checkSize(commit.groupId(), ErrorCode.INVALID_GROUP_ID);
  }

  /**
   * One code for each offset. Without enough memory, the offsets for further partitions are refused
   * together, and so are the existing offsets that grow. All other offsets are committed.
   */
  private List<ErrorCode> admit(
      Step<GroupRecord> step,
      CommitOffsets commit,
      BiFunction<String, CommitOffsets.Offset, HeapUse> growthOf) {
    List<ErrorCode> codes = new ArrayList<>(commit.offsets().size());
    List<HeapUse> growths = new ArrayList<>(commit.offsets().size());
    boolean isNewGroup = groups.isNew(commit.groupId());
    long furtherBytes =
        groups.hasOffsets(commit.groupId()) ? 0 : HeapSizes.ofOffsetsEntry(commit.groupId());
    long grownBytes = 0;
    for (CommitOffsets.Offset offset : commit.offsets()) {
      ErrorCode code = offsets.check(offset);
      HeapUse growth =
          code == ErrorCode.NONE ? growthOf.apply(commit.groupId(), offset) : HeapUse.NONE;
      codes.add(code);
      growths.add(growth);
      if (growth.keyBytes() > 0) {
        furtherBytes += growth.totalBytes();
      } else {
        grownBytes += growth.totalBytes();
      }
    }
    boolean furtherFit =
        step.tryAdmit(isNewGroup ? "groups" : "offsets", HeapUse.ofKeys(furtherBytes));
    boolean grownFit =
        step.tryAdmit(
            "offsets in transactions or with longer metadata", HeapUse.ofValues(grownBytes));
    for (int i = 0; i < codes.size(); i++) {
      HeapUse growth = growths.get(i);
      if (growth.totalBytes() > 0 && !(growth.keyBytes() > 0 ? furtherFit : grownFit)) {
        codes.set(i, ErrorCode.POLICY_VIOLATION);
      }
    }
    return List.copyOf(codes);
  }

  /** Counts the records as in flight until the returned outcome, which answers the request. */
  private Step.Outcome<GroupRecord> track(
      long requestId,
      CommitOffsets commit,
      List<ErrorCode> codes,
      List<OffsetRecord> records,
      OffsetsInFlight inFlight,
      Consumer<Step<GroupRecord>> apply) {
    inFlight.begin(records);
    return new Step.Outcome<>() {
      @Override
      public void committed(Step<GroupRecord> later) {
        inFlight.end(records);
        apply.accept(later);
        later.answerUnlessLate(requestId, codes);
      }

      @Override
      public void refused(Step<GroupRecord> later, ErrorCode error) {
        inFlight.end(records);
        boolean tooLarge = error == ErrorCode.MESSAGE_TOO_LARGE;
        later.answerUnlessLate(
            requestId, sameForAll(commit, tooLarge ? ErrorCode.INVALID_COMMIT_OFFSET_SIZE : error));
      }
    };
  }

  private static List<ErrorCode> sameForAll(CommitOffsets commit, ErrorCode error) {
    return commit.offsets().stream().map(offset -> error).toList();
  }
}
