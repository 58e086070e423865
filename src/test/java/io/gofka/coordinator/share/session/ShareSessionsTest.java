package io.gofka.coordinator.share.session;

import static io.gofka.coordinator.share.session.SessionRequest.CLOSE;
import static io.gofka.coordinator.share.session.SessionRequest.OPEN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.coordinator.share.session.ShareSessions.Accepted;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ShareSessionsTest {
  private static final ShareMember ANN = new ShareMember("g", "ann");
  private static final ShareMember BOB = new ShareMember("g", "bob");
  private static final ShareMember OTHER_ANN = new ShareMember("other", "ann");

  private ShareSessions sessions = new ShareSessions(2, 4);
  private int existing = 1_000;

  private static List<PartitionId> partitions(int... indexes) {
    return Arrays.stream(indexes).mapToObj(i -> new PartitionId(new UUID(1, 1), i)).toList();
  }

  private Accepted send(ShareMember member, long connection, int epoch, int... added) {
    return sessions.onRequest(
        new SessionRequest(
            member,
            connection,
            epoch,
            partitions(added),
            List.of(),
            id -> id.partition() < existing));
  }

  private static void assertRefused(ErrorCode expected, Executable request) {
    assertEquals(expected, assertThrows(ApiException.class, request).errorCode());
  }

  @Test
  void sessionKeepsItsPartitionsUntilTheyAreForgotten() {
    assertEquals(partitions(0, 1), send(ANN, 1, OPEN, 0, 1, 0).partitions());
    assertEquals(partitions(0, 1), send(ANN, 1, 1).partitions());
    var change = new SessionRequest(ANN, 1, 2, partitions(2, 3), partitions(0, 3, 9), id -> true);
    assertEquals(partitions(1, 2), sessions.onRequest(change).partitions());
  }

  @Test
  void onlyTheNextEpochIsAcceptedAndAWrongOneChangesNothing() {
    send(ANN, 1, OPEN, 0);
    send(ANN, 1, 1);
    for (int epoch : List.of(1, 3, -2)) {
      assertRefused(ErrorCode.INVALID_SHARE_SESSION_EPOCH, () -> send(ANN, 1, epoch, 1));
    }
    assertEquals(partitions(0), send(ANN, 1, 2).partitions());
    assertEquals(1, ShareSessions.after(Integer.MAX_VALUE));
  }

  @Test
  void sessionBelongsToOneMemberOfOneGroupUntilItIsClosed() {
    send(ANN, 1, OPEN, 0);
    assertRefused(ErrorCode.SHARE_SESSION_NOT_FOUND, () -> send(BOB, 1, 1));
    assertRefused(ErrorCode.SHARE_SESSION_NOT_FOUND, () -> send(OTHER_ANN, 1, CLOSE));
    assertEquals(List.of(), send(ANN, 1, CLOSE, 1).partitions());
    assertRefused(ErrorCode.SHARE_SESSION_NOT_FOUND, () -> send(ANN, 1, 1));
    assertEquals(List.of(), sessions.onConnectionClosed(1));
  }

  @Test
  void openingAgainStartsOverAndLosesRecordsOnlyOnAnotherConnection() {
    send(ANN, 1, OPEN, 0);
    send(ANN, 1, 1);
    assertEquals(new Accepted(partitions(1), false), send(ANN, 1, OPEN, 1));
    assertEquals(new Accepted(partitions(2), true), send(ANN, 2, OPEN, 2));

    assertEquals(List.of(), sessions.onConnectionClosed(1));
    assertEquals(partitions(2), send(ANN, 2, 1).partitions());
  }

  @Test
  void sessionsEndWithTheConnectionOfTheirLatestRequest() {
    send(ANN, 1, OPEN);
    send(BOB, 2, OPEN);
    send(ANN, 2, 1);
    assertEquals(List.of(), sessions.onConnectionClosed(1));
    assertEquals(List.of(BOB, ANN), sessions.onConnectionClosed(2));
    assertRefused(ErrorCode.SHARE_SESSION_NOT_FOUND, () -> send(ANN, 3, 2));
  }

  @Test
  void fullBrokerRefusesOnlyMembersWithoutASession() {
    send(ANN, 1, OPEN);
    send(BOB, 2, OPEN);
    assertRefused(ErrorCode.SHARE_SESSION_LIMIT_REACHED, () -> send(OTHER_ANN, 3, OPEN));
    assertEquals(partitions(0), send(BOB, 2, OPEN, 0).partitions());
    sessions.onConnectionClosed(1);
    assertEquals(partitions(0), send(OTHER_ANN, 3, OPEN, 0).partitions());
  }

  @Test
  void partitionsOfAllSessionsTogetherAreLimited() {
    send(ANN, 1, OPEN, 0, 1, 2);
    assertRefused(ErrorCode.SHARE_SESSION_LIMIT_REACHED, () -> send(BOB, 2, OPEN, 0, 1));
    assertRefused(ErrorCode.SHARE_SESSION_NOT_FOUND, () -> send(BOB, 2, 1));
    assertRefused(ErrorCode.SHARE_SESSION_LIMIT_REACHED, () -> send(ANN, 1, 1, 3, 4));
    assertEquals(4, send(ANN, 1, OPEN, 4, 5, 6, 7).partitions().size());
    send(ANN, 1, CLOSE);
    assertEquals(4, send(BOB, 2, OPEN, 0, 1, 2, 3).partitions().size());
  }

  @Test
  void unknownPartitionsDoNotAddUpOverRequests() {
    sessions = new ShareSessions(2, 1_000);
    existing = 1;
    send(ANN, 1, OPEN, IntStream.rangeClosed(0, ShareSessions.MAX_UNKNOWN_PARTITIONS).toArray());
    assertRefused(ErrorCode.SHARE_SESSION_LIMIT_REACHED, () -> send(ANN, 1, 1, 999));
  }

  @Test
  void sessionGoesOnWhenManyOfItsPartitionsAreDeleted() {
    sessions = new ShareSessions(2, 1_000);
    send(ANN, 1, OPEN, IntStream.range(1, 500).toArray());
    existing = 1;
    assertEquals(500, send(ANN, 1, 1, 0).partitions().size());
  }
}
