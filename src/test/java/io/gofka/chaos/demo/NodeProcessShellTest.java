package io.gofka.chaos.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.chaos.demo.Processes.State;
import io.gofka.dashboard.call.Refused;
import io.gofka.support.Hang;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a small program in place of a node. */
@Needs(Need.LINUX)
class NodeProcessShellTest {
  @TempDir private Path folder;
  private NodeProcessShell node;

  private void start(String script) throws Exception {
    start(script, true);
  }

  private void start(String script, boolean hasSignals) throws Exception {
    node =
        new NodeProcessShell(
            "broker-1",
            List.of("/bin/sh", "-c", script),
            folder.resolve("node.log"),
            "ready",
            hasSignals);
    node.start();
  }

  @AfterEach
  void end() throws Exception {
    node.beginEnd(false);
    node.awaitEnd(0);
    assertEquals(State.ENDED, node.state());
  }

  /** T is a process that a signal has stopped. */
  private char systemState() throws IOException {
    String stat = Files.readString(Path.of("/proc", Long.toString(node.pid()), "stat"));
    return stat.charAt(stat.lastIndexOf(')') + 2);
  }

  /** A signal takes effect some time after it was sent. */
  private static void await(String what, Callable<Boolean> condition) {
    Await.until(what, condition);
  }

  @Test
  void runningNodeIsPausedResumedKilledAndStartedAgain() throws Exception {
    start("echo ready; read -r end");
    node.awaitReady();
    assertEquals(State.RUNNING, node.state());
    node.pause();
    assertEquals(State.PAUSED, node.state());
    await("the system has stopped it", () -> systemState() == 'T');
    assertThrows(IllegalStateException.class, node::pause);
    node.resume();
    assertEquals(State.RUNNING, node.state());
    await("the system lets it go on", () -> systemState() != 'T');
    node.kill();
    assertEquals(State.ENDED, node.state());
    assertEquals(
        "broker-1 doesn't run.",
        assertThrows(IllegalStateException.class, node::resume).getMessage());
    node.start();
    node.awaitReady();
    assertEquals(State.RUNNING, node.state());
  }

  @Test
  void pausedNodeCanBeKilledAndStartedAgain() throws Exception {
    start("echo ready; read -r end");
    node.pause();
    node.kill();
    node.start();
    node.awaitReady();
    assertEquals(State.RUNNING, node.state());
  }

  @Test
  void nodeThatEndsInsteadOfStartingShowsItsLastLines() throws Exception {
    start("echo first; echo why; exit 1");
    String message = assertThrows(IllegalStateException.class, node::awaitReady).getMessage();
    assertEquals("broker-1 did not start:\nfirst\nwhy", message);
  }

  @Test
  void exitCodeTellsThatAPortIsTaken() throws Exception {
    start("exit " + PortTakenException.EXIT_CODE);
    assertThrows(PortTakenException.class, node::awaitReady);
  }

  @Test
  void withoutSignalsAPauseIsRefusedByNameAndAKillWorks() throws Exception {
    start("echo ready; read -r end", false);
    assertEquals(
        "broker-1 was not paused: that takes SIGSTOP, which Windows doesn't have. Cut its links instead, or kill it.",
        assertThrows(Refused.class, node::pause).getMessage());
    assertEquals(State.RUNNING, node.state());
    node.kill();
    node.start();
    node.awaitReady();
    assertEquals(State.RUNNING, node.state());
  }

  @Test
  void cleanEndIsAskedForOnTheInputAlsoOfAPausedNode() throws Exception {
    start("read -r end && echo stopped");
    node.pause();
    node.beginEnd(true);
    node.awaitEnd(Hang.LIMIT_MS);
    assertEquals("stopped\n", Files.readString(folder.resolve("node.log")));
  }

  @Test
  void nodeCannotStartOnceTheDemoEnds() throws Exception {
    start("read -r end");
    node.beginEnd(false);
    node.awaitEnd(0);
    assertThrows(IllegalStateException.class, node::start);
  }
}
