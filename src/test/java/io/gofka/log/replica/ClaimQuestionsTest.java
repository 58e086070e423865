package io.gofka.log.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.replica.ClaimQuestions.Answer;
import io.gofka.log.replica.ClaimQuestions.Ask;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClaimQuestionsTest {
  private static final LeadershipClaim CLAIM = claim(0, 5);
  private static final LeadershipClaim OTHER = claim(1, 7);

  private final ClaimQuestions questions = new ClaimQuestions();

  private static LeadershipClaim claim(int partition, int leaderEpoch) {
    return new LeadershipClaim(new TopicIdPartition(new UUID(0, 7), "t", partition), leaderEpoch);
  }

  private static SortedSet<Integer> brokers(Integer... ids) {
    return new TreeSet<>(List.of(ids));
  }

  private static Answer confirmed(long requestId) {
    return new Answer(requestId, Verdict.CONFIRMED);
  }

  private static Answer unconfirmed(long requestId) {
    return new Answer(requestId, Verdict.UNCONFIRMED);
  }

  @Test
  void whereNobodyElseCanHaveBeenElectedNobodyIsAsked() {
    assertEquals(List.of(confirmed(1)), questions.onRequest(1, CLAIM, brokers()));
  }

  @Test
  void everyBrokerThatCouldHaveBeenElectedMustConfirm() {
    assertEquals(
        List.of(new Ask(2, List.of(CLAIM)), new Ask(3, List.of(CLAIM))),
        questions.onRequest(1, CLAIM, brokers(2, 3)));
    assertEquals(List.of(), questions.onAnswer(3, List.of(5)));
    assertEquals(List.of(confirmed(1)), questions.onAnswer(2, List.of(5)));
  }

  @Test
  void brokerThatHasNotHeardOfTheEpochYetHasLedInNoLaterOne() {
    questions.onRequest(1, CLAIM, brokers(2));
    assertEquals(List.of(confirmed(1)), questions.onAnswer(2, List.of(4)));
  }

  @Test
  void oneBrokerThatKnowsOfALaterEpochIsEnoughToRefuse() {
    questions.onRequest(1, CLAIM, brokers(2, 3));
    assertEquals(List.of(new Answer(1, Verdict.SUPERSEDED)), questions.onAnswer(2, List.of(6)));
    assertEquals(List.of(), questions.onAnswer(3, List.of(5)));
  }

  @Test
  void silentBrokerAndOneThatDoesNotKnowThePartitionConfirmNothing() {
    questions.onRequest(1, CLAIM, brokers(2, 3));
    assertEquals(List.of(unconfirmed(1)), questions.onSilence(2));
    assertEquals(List.of(), questions.onAnswer(3, List.of(5)));
    questions.onRequest(2, CLAIM, brokers(2));
    assertEquals(List.of(unconfirmed(2)), questions.onAnswer(2, List.of(FindLeaderEpochs.UNKNOWN)));
  }

  @Test
  void answerToAQuestionFromBeforeTheRequestDoesNotCountForIt() {
    questions.onRequest(1, CLAIM, brokers(2));
    assertEquals(List.of(), questions.onRequest(2, CLAIM, brokers(2)));
    assertEquals(
        List.of(confirmed(1), new Ask(2, List.of(CLAIM))), questions.onAnswer(2, List.of(5)));
    assertEquals(List.of(new Answer(2, Verdict.SUPERSEDED)), questions.onAnswer(2, List.of(6)));
  }

  @Test
  void allThatWaitMeanwhileShareTheNextQuestion() {
    questions.onRequest(0, CLAIM, brokers(2));
    for (int id = 1; id <= 3; id++) {
      assertEquals(List.of(), questions.onRequest(id, CLAIM, brokers(2)));
    }
    questions.onRequest(4, OTHER, brokers(2));
    assertEquals(
        List.of(confirmed(0), new Ask(2, List.of(CLAIM, OTHER))),
        questions.onAnswer(2, List.of(5)));
    assertEquals(
        List.of(confirmed(1), confirmed(2), confirmed(3), new Answer(4, Verdict.SUPERSEDED)),
        questions.onAnswer(2, List.of(5, 8)));
  }

  @Test
  void silentBrokerHoldsUpOnlyThoseThatDependOnIt() {
    questions.onRequest(1, CLAIM, brokers(2));
    assertEquals(List.of(new Ask(3, List.of(OTHER))), questions.onRequest(2, OTHER, brokers(3)));
    assertEquals(List.of(confirmed(2)), questions.onAnswer(3, List.of(7)));
  }

  @Test
  void whoWaitsBehindASilentBrokerIsNotMadeToWaitOnceMore() {
    questions.onRequest(1, CLAIM, brokers(2));
    questions.onRequest(2, CLAIM, brokers(2));
    assertEquals(List.of(unconfirmed(1), unconfirmed(2)), questions.onSilence(2));
    assertEquals(List.of(new Ask(2, List.of(CLAIM))), questions.onRequest(3, CLAIM, brokers(2)));
  }

  @Test
  void answerOfTheWrongLengthIsNone() {
    questions.onRequest(1, CLAIM, brokers(2));
    assertEquals(List.of(unconfirmed(1)), questions.onAnswer(2, List.of(5, 5)));
  }

  @Test
  void questionHasABoundAndTheRestFollows() {
    questions.onRequest(0, CLAIM, brokers(2));
    int more = FindLeaderEpochs.MAX_PARTITIONS + 1;
    for (int id = 1; id <= more; id++) {
      questions.onRequest(id, claim(id, 1), brokers(2));
    }
    Ask large = (Ask) questions.onAnswer(2, List.of(5)).get(1);
    assertEquals(FindLeaderEpochs.MAX_PARTITIONS, large.claims().size());
    List<Integer> epochs = IntStream.range(0, large.claims().size()).mapToObj(any -> 1).toList();
    List<?> effects = questions.onAnswer(2, epochs);
    assertEquals(new Ask(2, List.of(claim(more, 1))), effects.get(effects.size() - 1));
  }

  @Test
  void moreRequestsThanMayWaitAreRefusedAtOnce() {
    for (int id = 0; id < ClaimQuestions.MAX_REQUESTS; id++) {
      questions.onRequest(id, CLAIM, brokers(2));
    }
    long next = ClaimQuestions.MAX_REQUESTS;
    assertEquals(List.of(unconfirmed(next)), questions.onRequest(next, CLAIM, brokers(2)));
  }
}
