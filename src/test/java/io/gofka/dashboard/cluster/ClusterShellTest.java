package io.gofka.dashboard.cluster;

import static io.gofka.support.Hang.LIMIT_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.cluster.rpc.report.ReportAsked;
import io.gofka.cluster.rpc.report.ReportFrame;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;

/** Two nodes whose dashboards talk to each other without a network. */
@InLongRuns
class ClusterShellTest {
  private static final Section<JsonObject> COUNT = new Section<>("count") {};

  private final Vertx vertx = TestVertx.forTest();
  private final Context context = vertx.getOrCreateContext();
  private final Bus bus = new Bus(vertx);
  private final Node one = new Node("gofka-1");
  private final Node two = new Node("gofka-2");

  /** A node, and how the other one reaches it. */
  private final class Node implements ReportSource<JsonObject>, NodeLinks {
    private final ClusterShell shell;
    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger reports = new AtomicInteger();
    private final AtomicInteger rests = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private volatile boolean killed;
    private volatile boolean answersNoCalls;
    private volatile JsonObject interest = new JsonObject();

    /** What it reports instead of JSON; null for the truth. */
    private volatile Buffer garbled;

    Node(String nodeId) {
      ClusterMemory memory = new ClusterMemory();
      memory.begin(image(), System.nanoTime());
      shell = new ClusterShell(vertx, bus, nodeId, this, memory);
    }

    @Override
    public Section<JsonObject> section() {
      return COUNT;
    }

    @Override
    public Future<JsonObject> read(JsonObject wanted) {
      interest = wanted;
      return Future.succeededFuture(new JsonObject().put("reads", reads.incrementAndGet()));
    }

    @Override
    public void rest() {
      rests.incrementAndGet();
    }

    private Node other() {
      return this == one ? two : one;
    }

    @Override
    public Future<ReportFrame> report(
        String nodeId, HostPort address, long known, Buffer interests) {
      reports.incrementAndGet();
      if (other().garbled != null) {
        return Future.succeededFuture(new ReportFrame(1, true, other().garbled));
      }
      return other().killed
          ? Future.failedFuture(
              new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "its process has ended"))
          : other().shell.report(new ReportAsked(shell.selfNodeId(), known, interests));
    }

    @Override
    public Future<Buffer> call(
        String nodeId, HostPort address, String name, Buffer request, long timeoutMs) {
      return other().answersNoCalls
          ? Future.failedFuture(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "late"))
          : other().shell.answer(new PassedCall(name, request));
    }

    @Override
    public void close(String nodeId) {
      closed.incrementAndGet();
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }

    private JsonObject seen(String nodeId) {
      return on(() -> Future.succeededFuture(shell.nodes().get(nodeId).section(COUNT)));
    }

    private Optional<String> lost(String nodeId) {
      return on(() -> Future.succeededFuture(shell.nodes().get(nodeId).lost().map(NoReport::why)));
    }
  }

  private static ClusterImage image() {
    TreePMap<Integer, BrokerImage> brokers = TreePMap.empty();
    for (int id = 1; id <= 2; id++) {
      brokers =
          brokers.plus(
              id,
              new BrokerImage(
                  id,
                  "gofka-" + id,
                  1,
                  new UUID(1, id),
                  List.of(),
                  Optional.of(new HostPort("localhost", id)),
                  Optional.empty(),
                  false,
                  false,
                  List.of(),
                  new TreeMap<>()));
    }
    return new ClusterImage(
        "one", 1, 1, brokers, TreePMap.empty(), HashTreePMap.empty(), TreePMap.empty());
  }

  private <T> T on(Supplier<Future<T>> action) {
    Promise<T> done = Promise.promise();
    context.runOnContext(v -> action.get().onComplete(done));
    try {
      return done.future()
          .toCompletionStage()
          .toCompletableFuture()
          .get(LIMIT_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new AssertionError(failed);
    } catch (InterruptedException | TimeoutException late) {
      throw new AssertionError(late);
    }
  }

  private static void await(Callable<Boolean> condition) {
    Await.until("the node knows it", condition);
  }

  private void watch(Node node, boolean somebody) {
    on(
        () -> {
          node.shell.watched(somebody);
          return Future.succeededFuture();
        });
  }

  @BeforeEach
  void start() {
    Call echo =
        new Call(
            "echo",
            "GET",
            "/echo",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "Says it again.",
            List.of(Field.required("text", Field.Type.TEXT, "What to say.")),
            asked -> Future.succeededFuture(new JsonObject().put("said", asked.text("text"))));
    Call command =
        new Call(
            "command",
            "POST",
            "/command",
            Access.COMMAND,
            Permission.DESCRIBE_ALL,
            "Changes something.",
            List.of(),
            asked -> Future.succeededFuture(new JsonObject()));
    for (Node node : List.of(one, two)) {
      on(
          () -> {
            node.shell.start(List.of(node), List.of(echo, command));
            return Future.succeededFuture();
          });
    }
  }

  @Test
  void reportsFlowOnlyWhileSomebodyLooks() {
    assertEquals(0, one.reads.get() + two.reads.get() + one.reports.get());
    watch(one, true);
    await(() -> !one.seen("gofka-2").isEmpty() && !one.seen("gofka-1").isEmpty());
    assertEquals(0, two.reports.get()); // Nobody looks at its own page.

    watch(one, false);
    await(() -> one.closed.get() > 0 && one.rests.get() > 0 && two.rests.get() > 0);
    int reads = one.reads.get() + two.reads.get();
    int reports = one.reports.get();
    watch(one, false);
    await(() -> one.rests.get() > 0);
    assertEquals(reads, one.reads.get() + two.reads.get());
    assertEquals(reports, one.reports.get());
  }

  @Test
  void nodeThatDiesIsLostAndComesBackByItself() {
    watch(one, true);
    await(() -> !one.seen("gofka-2").isEmpty());
    two.killed = true;
    await(() -> one.lost("gofka-2").equals(Optional.of("its process has ended")));
    two.killed = false;
    await(() -> one.lost("gofka-2").isEmpty());
    int before = one.seen("gofka-2").getInteger("reads");
    await(() -> one.seen("gofka-2").getInteger("reads") > before);
  }

  @Test
  void interestsReachTheOtherNode() throws Exception {
    watch(one, true);
    AutoCloseable wanted =
        on(
            () ->
                Future.succeededFuture(
                    one.shell.interest(COUNT, new JsonObject().put("more", true))));
    await(() -> two.interest.getBoolean("more", false) && one.interest.getBoolean("more", false));
    wanted.close();
    await(() -> two.interest.isEmpty() && one.interest.isEmpty());
  }

  @Test
  void callIsAnsweredByTheNodeThatItConcerns() {
    JsonObject hello = new JsonObject().put("text", "hello");
    assertEquals("hello", on(() -> one.shell.ask("gofka-2", "echo", hello)).getString("said"));
    assertEquals("hello", on(() -> one.shell.ask("gofka-1", "echo", hello)).getString("said"));
    assertEquals(
        "text is missing.",
        assertThrows(
                Refused.class, () -> on(() -> one.shell.ask("gofka-2", "echo", new JsonObject())))
            .getMessage());
    assertEquals(
        "There is no node gofka-9 in this cluster.",
        assertThrows(Refused.class, () -> on(() -> one.shell.ask("gofka-9", "echo", hello)))
            .getMessage());
  }

  @Test
  void onlyACommandWithoutAnAnswerHasAnUnknownOutcome() {
    two.answersNoCalls = true;
    assertEquals(
        "NO_ANSWER gofka-2 has not answered (late). It may have done it.", refusalOf("command"));
    assertEquals("CONFLICT gofka-2 has not answered (late).", refusalOf("echo"));
  }

  private String refusalOf(String call) {
    Refused refused =
        assertThrows(
            Refused.class, () -> on(() -> one.shell.ask("gofka-2", call, new JsonObject())));
    return refused.kind() + " " + refused.getMessage();
  }

  @Test
  void reportThatCannotBeReadIsAskedForAgain() {
    watch(one, true);
    await(() -> !one.seen("gofka-2").isEmpty());
    for (String garbled : List.of("{\"count\":", "[]", "{\"count\":5}")) {
      int before = one.reports.get();
      two.garbled = Buffer.buffer(garbled);
      await(() -> one.reports.get() > before + 1);
      two.garbled = null;
      int reads = two.reads.get();
      await(() -> one.seen("gofka-2").getInteger("reads") > reads);
    }
  }

  @Test
  void requestThatCannotBeReadIsRefused() {
    Buffer garbled = Buffer.buffer("{\"count\":");
    for (Supplier<Future<?>> request :
        List.<Supplier<Future<?>>>of(
            () -> one.shell.report(new ReportAsked("a viewer", 0, garbled)),
            () -> one.shell.answer(new PassedCall("echo", garbled)))) {
      ApiException refused =
          assertThrows(ApiException.class, () -> on(() -> request.get().mapEmpty()));
      assertEquals(ErrorCode.INVALID_REQUEST, refused.errorCode());
    }
  }

  /** Else the other node could not read anything of it. */
  @Test
  void sectionThatIsTooLargeForAMessageIsLeftOut() {
    ClusterMemory memory = new ClusterMemory();
    memory.begin(image(), 1);
    ClusterShell large = new ClusterShell(vertx, bus, "gofka-3", one, memory);
    JsonObject content = new JsonObject().put("text", "x".repeat(ReportFrame.MAX_BYTES));
    Section<JsonObject> declared = new Section<>("large") {};
    ReportSource<JsonObject> source =
        new ReportSource<JsonObject>() {
          @Override
          public Section<JsonObject> section() {
            return declared;
          }

          @Override
          public Future<JsonObject> read(JsonObject interest) {
            return Future.succeededFuture(content);
          }
        };
    on(
        () -> {
          large.start(List.of(one, source), List.of());
          return Future.succeededFuture();
        });
    for (long known = 0; known < 2; known++) {
      ReportAsked asked = new ReportAsked("a viewer", known, Buffer.buffer());
      ReportFrame frame = on(() -> large.report(asked));
      assertTrue(frame.sections().length() < 1_000, frame.sections().length() + " bytes");
      assertTrue(new JsonObject(frame.sections()).containsKey("count"));
    }
  }
}
