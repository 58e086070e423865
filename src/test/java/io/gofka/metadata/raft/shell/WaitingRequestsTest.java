package io.gofka.metadata.raft.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WaitingRequestsTest {
  private final WaitingRequests<String> waiting = new WaitingRequests<>();

  @Test
  void eachRequestIsAnsweredOnce() {
    long first = waiting.add("first");
    long second = waiting.add("second");
    assertEquals(Optional.of("second"), waiting.remove(second));
    assertEquals(Optional.empty(), waiting.remove(second));
    assertEquals(List.of("first"), waiting.removeAll());
    assertEquals(Optional.empty(), waiting.remove(first));
  }

  @Test
  void requestsAboveTheLimitAreRefusedUntilOthersHaveTheirAnswer() {
    long first = waiting.add("x");
    for (int i = 1; i < WaitingRequests.MAX_WAITING; i++) {
      waiting.add("x");
    }
    ApiException refused = assertThrows(ApiException.class, () -> waiting.add("late"));
    assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED, refused.errorCode());
    waiting.remove(first);
    waiting.add("late");
  }
}
