package io.gofka.log.replica;

import io.gofka.log.replica.LeadershipClaim.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/**
 * Confirms that this broker still leads its partitions while no controller answers: asks each
 * broker that could have been elected in its place for the latest leader epoch it knows.
 *
 * <p>Why that is enough: the first broker that acts as leader in a later epoch must have been in
 * the ISR or the ELR, or have been proposed for the ISR by this leader. If each of them answers,
 * after a request arrived, that it knows no later epoch, none of them had acted as leader before
 * the request arrived, so this broker was still the leader at that moment. One of them may have
 * been elected without knowing it yet, and may act as leader right after its answer; the request
 * was already in progress then, so its answer is still correct.
 *
 * <p>An unclean election may choose any replica and lose committed records anyway; it is not
 * considered.
 *
 * <p>Each broker is asked one question at a time, for all partitions that requests wait for. A
 * request only uses answers to questions that were sent after it arrived. So many requests cost few
 * messages, and a broker that doesn't answer delays only the requests that depend on it.
 *
 * <p>Confined to one thread, without I/O or clock.
 */
final class ClaimQuestions {
  /** What the owner has to carry out, in the order given. */
  sealed interface Effect {}

  /**
   * Ask this broker for its latest leader epochs of these partitions. The owner calls either {@link
   * #onAnswer} or {@link #onSilence}, exactly once and within bounded time.
   */
  record Ask(int brokerId, List<LeadershipClaim> claims) implements Effect {
    Ask {
      claims = List.copyOf(claims);
    }
  }

  /** The result for a request. */
  record Answer(long requestId, Verdict verdict) implements Effect {}

  /** How many requests may wait at a time; further ones are answered UNCONFIRMED. */
  static final int MAX_REQUESTS = 100_000;

  /**
   * The question that one broker is answering, and the next one for it: claims, each with the
   * requests that need it.
   */
  private static final class Conversation {
    private Map<LeadershipClaim, List<Long>> underWay = Map.of();
    private final Map<LeadershipClaim, List<Long>> next = new LinkedHashMap<>();
  }

  private final Map<Integer, Conversation> conversations = new HashMap<>();

  /** For each request, how many brokers have not yet confirmed its claim. */
  private final Map<Long, Integer> missing = new HashMap<>();

  /**
   * A request arrived that must not be answered unless the claim is confirmed.
   *
   * @param successors brokers that could have been elected, as known after the request arrived
   */
  List<Effect> onRequest(long requestId, LeadershipClaim claim, SortedSet<Integer> successors) {
    List<Effect> effects = new ArrayList<>();
    if (successors.isEmpty()) {
      effects.add(new Answer(requestId, Verdict.CONFIRMED));
    } else if (missing.size() >= MAX_REQUESTS) {
      effects.add(new Answer(requestId, Verdict.UNCONFIRMED));
    } else {
      missing.put(requestId, successors.size());
      for (int brokerId : successors) {
        Conversation conversation =
            conversations.computeIfAbsent(brokerId, id -> new Conversation());
        conversation.next.computeIfAbsent(claim, any -> new ArrayList<>(1)).add(requestId);
        maybeAsk(brokerId, conversation, effects);
      }
    }
    return effects;
  }

  /**
   * A broker has answered.
   *
   * @param leaderEpochs for each claim of the question, in the same order
   */
  List<Effect> onAnswer(int brokerId, List<Integer> leaderEpochs) {
    Conversation conversation = conversations.get(brokerId);
    if (leaderEpochs.size() != conversation.underWay.size()) {
      return onSilence(brokerId); // The answer doesn't fit the question.
    }
    List<Effect> effects = new ArrayList<>();
    Iterator<Integer> latest = leaderEpochs.iterator();
    conversation.underWay.forEach(
        (claim, requests) -> judge(requests, verdict(claim, latest.next()), effects));
    conversation.underWay = Map.of();
    maybeAsk(brokerId, conversation, effects);
    return effects;
  }

  /**
   * A broker has not answered: the requests that wait for it, and those for its next question, are
   * answered UNCONFIRMED.
   */
  List<Effect> onSilence(int brokerId) {
    Conversation conversation = conversations.get(brokerId);
    List<Effect> effects = new ArrayList<>();
    for (Collection<List<Long>> waiting :
        List.of(conversation.underWay.values(), conversation.next.values())) {
      waiting.forEach(requests -> judge(requests, Verdict.UNCONFIRMED, effects));
    }
    conversation.underWay = Map.of();
    conversation.next.clear();
    return effects;
  }

  private static Verdict verdict(LeadershipClaim claim, int latestEpoch) {
    if (latestEpoch < 0) {
      return Verdict.UNCONFIRMED;
    }
    // A broker that doesn't know a later epoch has not led in one.
    return latestEpoch <= claim.leaderEpoch() ? Verdict.CONFIRMED : Verdict.SUPERSEDED;
  }

  private void judge(List<Long> requests, Verdict verdict, List<Effect> effects) {
    for (long requestId : requests) {
      Integer left = missing.get(requestId);
      if (left == null) {
        continue; // Already answered because of another broker.
      }
      if (verdict == Verdict.CONFIRMED && left > 1) {
        missing.put(requestId, left - 1);
      } else {
        missing.remove(requestId);
        effects.add(new Answer(requestId, verdict));
      }
    }
  }

  private static void maybeAsk(int brokerId, Conversation conversation, List<Effect> effects) {
    if (!conversation.underWay.isEmpty() || conversation.next.isEmpty()) {
      return;
    }
    Map<LeadershipClaim, List<Long>> question = new LinkedHashMap<>();
    Iterator<Map.Entry<LeadershipClaim, List<Long>>> next = conversation.next.entrySet().iterator();
    while (next.hasNext() && question.size() < FindLeaderEpochs.MAX_PARTITIONS) {
      Map.Entry<LeadershipClaim, List<Long>> entry = next.next();
      question.put(entry.getKey(), entry.getValue());
      next.remove();
    }
    conversation.underWay = question;
    effects.add(new Ask(brokerId, List.copyOf(question.keySet())));
  }
}
