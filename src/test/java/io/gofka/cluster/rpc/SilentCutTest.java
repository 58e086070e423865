package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.raft.PeerAddresses;
import io.gofka.metadata.raft.ReplicatedLog.Leadership;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.support.Alone;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.vertx.core.Promise;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A connection whose packets vanish from some moment on, without anybody being told. */
@Alone
@InLongRuns
class SilentCutTest {
  private volatile boolean cut;
  private volatile long cutNanos;

  @Test
  void aConnectionThatCarriesNothingAnyMoreIsGivenUpWellWithinASession() {
    try (TalkingNode broker = new TalkingNode("broker", "one", TalkingNode.WITH_TIMEOUTS);
        TalkingNode controller = new TalkingNode("controller", "one", TalkingNode.WITH_TIMEOUTS)) {
      HostPort detour = detour(broker, controller);
      broker.announce(
          RaftAddresses.PEER_ADDRESSES,
          new PeerAddresses(new TreeMap<>(Map.of("controller", detour))));
      broker.announce(RaftAddresses.LEADERSHIP_CHANGED, new Leadership(1, "controller", false));
      controller.serve(
          CommandAddresses.BROKER_HEARTBEAT,
          heartbeat -> {
            cutNanos = System.nanoTime();
            cut = true;
            return Promise.<BrokerHeartbeat.Reply>promise().future();
          });
      Promise<Void> noticed = Promise.promise();
      controller.serve(
          CommandAddresses.BROKER_STREAM_BROKEN,
          broken -> {
            noticed.complete();
            return Promise.<Void>promise().future();
          });

      ApiException lost =
          assertThrows(
              ApiException.class,
              () ->
                  broker.ask(
                      CommandAddresses.FORWARD_HEARTBEAT,
                      new BrokerHeartbeat(1, 2, 3, false, false)));
      assertEquals(ErrorCode.NETWORK_EXCEPTION, lost.errorCode());
      Duration bound = Duration.ofMillis(4_500);
      assertTrue(Limits.PING_INTERVAL_MS + RpcSettings.ANSWER_TIMEOUT_MS < bound.toMillis());
      Hang.assertWithin(bound, cutNanos, "noticing the cut");
      TalkingNode.await(noticed.future()); // The other side, too, hears nothing any more.
    }
  }

  /** A way to the controller that can be cut. */
  private HostPort detour(TalkingNode host, TalkingNode controller) {
    NetServer server = host.vertx.createNetServer();
    NetClient client = host.vertx.createNetClient();
    server.connectHandler(
        in -> {
          in.pause();
          client
              .connect(controller.address().port(), controller.address().host())
              .onSuccess(
                  out -> {
                    pass(in, out);
                    pass(out, in);
                    in.resume();
                  });
        });
    TalkingNode.await(server.listen(0, "127.0.0.1"));
    return new HostPort("127.0.0.1", server.actualPort());
  }

  private void pass(NetSocket from, NetSocket to) {
    from.handler(
        bytes -> {
          if (!cut) {
            to.write(bytes);
          }
        });
  }
}
