package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.report.ReportLinks;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.raft.formation.Ballot;
import io.gofka.metadata.raft.formation.PromiseCall;
import io.gofka.metadata.raft.formation.PromiseRequest;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.grpc.server.GrpcServer;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The dashboard of this release and a node of the release before, whose protocol is version 2: it
 * must never get a call that it doesn't know.
 */
@InCi
class OlderReleaseTest {
  private static final int OLD_VERSION = 2;

  private final Queue<String> unknown = new ConcurrentLinkedQueue<>();
  private TalkingNode old;
  private TalkingNode looking;
  private HttpServer server;
  private ReportLinks links;

  @BeforeEach
  void start() {
    old = new TalkingNode("old", "one");
    GrpcServer grpc = GrpcServer.server(old.vertx);
    grpc.callHandler(
        call -> {
          unknown.add(call.fullMethodName());
          call.response().end();
        });
    grpc.callHandler(
        NodeMethods.HELLO.server(),
        call ->
            call.handler(
                greeting ->
                    new Greetings(old.bus, new Leaders(true))
                        .reply(greeting, "a test")
                        .onSuccess(
                            reply ->
                                call.response()
                                    .end(
                                        reply.toBuilder()
                                            .setLeastVersion(OLD_VERSION)
                                            .setVersion(OLD_VERSION)
                                            .build()))));
    server =
        old.call(() -> old.vertx.createHttpServer().requestHandler(grpc).listen(0, "127.0.0.1"));
    looking = new TalkingNode("looking", "one");
    links = new ReportLinks(looking.vertx, looking.bus, TalkingNode.SETTINGS);
  }

  @AfterEach
  void stop() {
    looking.call(links::close);
    looking.close();
    old.close();
  }

  private void assertTooOld(Supplier<Future<?>> question) {
    ApiException refused =
        assertThrows(ApiException.class, () -> looking.call(() -> question.get().mapEmpty()));
    assertEquals("runs a release without reports", refused.getMessage());
    assertInstanceOf(ReportLinks.OldReleaseException.class, refused);
    assertEquals(ErrorCode.UNSUPPORTED_VERSION, refused.errorCode());
    assertEquals(List.of(), List.copyOf(unknown));
  }

  @Test
  void isNeitherAskedForReportsNorCalled() {
    HostPort address = new HostPort("127.0.0.1", server.actualPort());
    Buffer nothing = Buffer.buffer();
    assertTooOld(() -> links.report("old", address, 0, nothing));
    assertTooOld(() -> links.call("old", address, "faults.begin", nothing, Hang.NEVER_MS));
  }

  @Test
  void isNotAskedForPromises() {
    HostPort address = new HostPort("127.0.0.1", server.actualPort());
    PromiseRequest request = new PromiseRequest(3, new Ballot(1, new UUID(1, 1)), Optional.empty());
    ApiException refused =
        assertThrows(
            ApiException.class,
            () -> looking.ask(RaftAddresses.ASK_PROMISE, new PromiseCall(address, "old", request)));
    assertEquals(ErrorCode.UNSUPPORTED_VERSION, refused.errorCode());
    assertEquals(List.of(), List.copyOf(unknown));
  }
}
