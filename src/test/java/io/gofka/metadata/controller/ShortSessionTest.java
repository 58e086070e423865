package io.gofka.metadata.controller;

import static io.gofka.support.TestLoop.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import io.gofka.common.Principal;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.command.RegisterBroker.Registration;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageAddresses.CurrentImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.metadata.node.MetadataVerticle;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.support.Hang;
import io.gofka.support.TestLoop;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A controller whose brokers' sessions are not much longer than the time between its ticks. */
class ShortSessionTest {
  private static final long SESSION_MS = 300;

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop client = new TestLoop(vertx);
  private final MemoryReplicatedLog log = new MemoryReplicatedLog(vertx, "n1");

  private boolean fenced() throws Exception {
    return client
        .run(() -> bus.request(ImageAddresses.METADATA_IMAGE, new CurrentImage()))
        .broker(1)
        .map(BrokerImage::fenced)
        .orElseThrow();
  }

  @Test
  void silentBrokerIsFenced() throws Exception {
    ControllerSettings settings =
        new ControllerSettings(Optional.empty(), SESSION_MS, SESSION_MS, 1_000_000, 0);
    await(vertx.deployVerticle(new MetadataVerticle(bus)));
    await(vertx.deployVerticle(new ForwardingVerticle(bus)));
    await(vertx.deployVerticle(new ControllerVerticle(bus, log, BrokerConfig.DEFAULTS, settings)));
    log.lead("n1");
    RegisterBroker broker =
        new RegisterBroker(
            "n1",
            OptionalInt.of(1),
            Optional.of(new UUID(1, 1)),
            List.of(),
            Optional.of(new HostPort("localhost", 42_001)),
            Optional.empty(),
            List.of(),
            OptionalLong.empty(),
            Map.of());
    Registration registered =
        client.run(
            () ->
                ForwardingVerticle.ask(bus, Commands.REGISTER_BROKER, broker, Principal.ANONYMOUS));
    BrokerHeartbeat heartbeat =
        new BrokerHeartbeat(1, registered.brokerEpoch(), registered.brokerEpoch(), false, false);
    while (fenced()) {
      client.run(() -> bus.request(CommandAddresses.BROKER_HEARTBEAT, heartbeat));
    }

    long lastMs = Clock.SYSTEM.nowMs();
    long deadlineMs = lastMs + Hang.LIMIT_MS;
    while (!fenced()) {
      long nowMs = Clock.SYSTEM.nowMs();
      assertTrue(
          nowMs < deadlineMs,
          "it sent no heartbeat for " + Hang.LIMIT_MS / SESSION_MS + " sessions");
      log.elapse(nowMs - lastMs);
      lastMs = nowMs;
    }
  }
}
