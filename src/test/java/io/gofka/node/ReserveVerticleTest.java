package io.gofka.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.platform.disk.FileReserve;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReserveVerticleTest {
  private static final int STOPS = 100;

  @TempDir Path directory;

  /** A restore that began while the node's threads stopped was an error in the log. */
  @Test
  void nodeThatStopsDuringTheUpkeepReportsNothing() throws Exception {
    FileReserve reserve = FileReserve.in(directory);
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    for (int i = 0; i < STOPS; i++) {
      Vertx vertx = GofkaNode.makeVertx().exceptionHandler(failures::add);
      Stages stages = new Stages(EventLoops.of(vertx, 1));
      stages
          .control(new ReserveVerticle(Set.of(reserve), 1))
          .compose(started -> stages.stop())
          .transform(stopped -> vertx.close())
          .toCompletionStage()
          .toCompletableFuture()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
    assertEquals(List.of(), List.copyOf(failures));
    assertTrue(Files.exists(directory.resolve(FileReserve.NAME)));
  }
}
