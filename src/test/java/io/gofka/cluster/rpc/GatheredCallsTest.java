package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GatheredCallsTest {
  private record Call(List<Integer> questions, Promise<List<String>> answers) {
    void answer() {
      answers.complete(questions.stream().map(question -> "#" + question).toList());
    }
  }

  private final List<Call> made = new ArrayList<>();
  private final GatheredCalls<Integer, String> calls =
      new GatheredCalls<>(
          question -> GatheredCalls.MAX_PARTITIONS_PER_CALL / 2,
          questions -> {
            Call call = new Call(questions, Promise.promise());
            made.add(call);
            return call.answers.future();
          });

  private List<Future<String>> ask(int count) {
    return IntStream.range(0, count).mapToObj(calls::ask).toList();
  }

  @Test
  void questionsAboveTheLimitShareTheNextCalls() {
    int limit = GatheredCalls.MAX_CALLS;
    List<Future<String>> answers = ask(limit + 3);
    assertEquals(limit, made.size());

    made.get(0).answers.fail("the connection broke");
    assertTrue(answers.get(0).failed());
    assertEquals(List.of(limit, limit + 1), made.get(limit).questions);
    made.get(limit).answer();
    assertEquals("#" + (limit + 1), answers.get(limit + 1).result());
    assertEquals(List.of(limit + 2), made.get(limit + 1).questions);
  }

  @Test
  void questionFailsWhenTooManyWait() {
    assertFalse(
        ask(GatheredCalls.MAX_CALLS + GatheredCalls.MAX_WAITING).stream().anyMatch(Future::failed));
    assertTrue(calls.ask(0).failed());
  }
}
