package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Loggers;
import io.gofka.node.RunningNode;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The log of a process whose node has failing tasks while it runs and while it stops. */
@InCi
class LateResultFilterTest {
  private static final String REJECTED = "RejectedExecutionException: event executor terminated";
  private static final String STOP_BEGINS = "The stop begins";
  private static final String OWN_ERROR = "Gofka has met an ended event loop";

  static final class Program implements RunningNode {
    public static void main(String[] args) {
      new ServerRunner(config -> Future.succeededFuture(new Program()), Map.of(), System.err)
          .run(Optional.empty());
      runOnNewLoop(Program::handOverToEndedLoop);
      System.exit(0);
    }

    /** Returns the loop when it has ended. */
    private static EventExecutor runOnNewLoop(Runnable task) {
      EventExecutor loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()).next();
      loop.execute(task);
      loop.shutdownGracefully(0, Hang.LIMIT.toSeconds(), TimeUnit.SECONDS).syncUninterruptibly();
      return loop;
    }

    private static void handOverToEndedLoop() {
      runOnNewLoop(() -> {}).execute(() -> {});
    }

    @Override
    public Future<Void> stop() {
      Loggers.of(Program.class).info(STOP_BEGINS);
      runOnNewLoop(Program::handOverToEndedLoop);
      runOnNewLoop(
          () -> {
            throw new IllegalStateException("another fault");
          });
      try {
        handOverToEndedLoop();
      } catch (RejectedExecutionException rejected) {
        Loggers.of(Program.class).error(OWN_ERROR, rejected);
      }
      return Future.succeededFuture();
    }

    @Override
    public boolean isBroker() {
      return true;
    }

    @Override
    public List<String> bootstrapAddresses() {
      return List.of();
    }

    @Override
    public Future<String> broken() {
      return Promise.<String>promise().future();
    }
  }

  @Test
  void onlyALibrarysLateResultDuringTheStopIsLeftOut() {
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    ForkedProcess.Result result =
        ForkedProcess.run(
            Java.command("64m", List.of("-cp", classPath, Program.class.getName())), Hang.LIMIT);

    String[] parts = result.all().split(STOP_BEGINS + "|" + OWN_ERROR, -1);
    assertEquals(3, parts.length, result::all);
    assertEquals(
        List.of(true, false, true),
        Stream.of(parts).map(part -> part.contains(REJECTED)).toList(),
        result::all);
    assertTrue(parts[1].contains("another fault"), result::all);
    assertTrue(parts[2].contains("Gofka has stopped"), result::all);
  }
}
