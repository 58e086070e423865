package io.gofka.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.common.Principal;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Produce and Fetch ask for each topic or partition: that must cost next to nothing. */
class PartitionLookupTest {
  private static final int QUESTIONS = 100_000;

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final RequestContext client =
      new RequestContext((short) 12, "test", AdminBroker.CONNECTION, Principal.ANONYMOUS);

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  private int allowed() {
    Optional<TopicImage> topic = cluster.context.image().get().topic("resting");
    int allowed = 0;
    for (int i = 0; i < QUESTIONS; i++) {
      if (PartitionLookup.may(cluster.context, client, Operation.READ, topic, "resting", false)) {
        allowed++;
      }
    }
    return allowed;
  }

  @Test
  void questionWhetherSomethingIsAllowedTakesNoMemory() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    allowed(); // Loads what it needs.
    long before = threads.getCurrentThreadAllocatedBytes();
    assertEquals(QUESTIONS, allowed());
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(bytes < QUESTIONS, bytes + " bytes for " + QUESTIONS + " questions");
  }
}
