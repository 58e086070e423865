package io.gofka.broker.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.gofka.broker.api.LogLimiter;
import io.gofka.common.Loggers;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.LogLines;
import io.gofka.common.tls.ServerTls;
import io.gofka.common.tls.TlsSettings;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Time and memory of handshakes that never end. */
class TlsHandshakesTest {
  /** Announces a record of 512 bytes. */
  private static final byte[] BEGINNING = {0x16, 3, 1, 2, 0};

  private static final ServerTls TLS =
      new ServerTls(
          FileTls.load(TlsSettings.of(Map.of()), "The test"),
          ServerTls.ClientAuth.NONE,
          Optional.empty());

  private final LogLines log = new LogLines(TlsHandshakesTest.class);
  private final List<EmbeddedChannel> channels = new ArrayList<>();
  private long nowMs;
  private final TlsHandshakes handshakes =
      new TlsHandshakes(
          new TlsEngines(TLS, "TEST", ""),
          1,
          new LogLimiter(Loggers.of(TlsHandshakesTest.class)),
          () -> nowMs,
          Runnable::run);

  @AfterEach
  void close() {
    channels.forEach(EmbeddedChannel::finishAndReleaseAll);
    log.close();
  }

  private EmbeddedChannel connect(byte... sent) {
    EmbeddedChannel channel = new EmbeddedChannel();
    channels.add(channel);
    handshakes.add(channel, principal -> fail("no handshake ends"));
    channel.writeInbound(Unpooled.wrappedBuffer(sent));
    return channel;
  }

  private void pass(long ms) {
    nowMs += ms;
    handshakes.sweep();
    channels.forEach(EmbeddedChannel::runPendingTasks);
  }

  @Test
  void silentConnectionTakesNoPlaceAndIsClosedInTime() {
    EmbeddedChannel silent = connect();
    EmbeddedChannel slow = connect(BEGINNING);
    pass(TlsHandshakes.TIMEOUT_MS - 1);
    assertNull(silent.pipeline().get(SslHandler.class));
    assertNotNull(slow.pipeline().get(SslHandler.class));
    assertTrue(silent.isOpen() && slow.isOpen());
    pass(1);
    assertFalse(silent.isOpen() || slow.isOpen());
    assertEquals(2, log.count("no TLS handshake within 30 s"));
  }

  @Test
  void slowHandshakeGivesItsPlaceToOneThatWaits() {
    EmbeddedChannel slow = connect(BEGINNING);
    EmbeddedChannel next = connect(BEGINNING);
    pass(TlsHandshakes.SLOW_MS - 1);
    assertTrue(slow.isOpen());
    assertFalse(next.config().isAutoRead());
    assertNull(next.pipeline().get(SslHandler.class));
    pass(1);
    assertFalse(slow.isOpen());
    assertTrue(next.config().isAutoRead());
    assertNotNull(next.pipeline().get(SslHandler.class));
  }

  @Test
  void closedConnectionGivesItsPlaceAtOnce() {
    EmbeddedChannel first = connect(BEGINNING);
    EmbeddedChannel next = connect(BEGINNING);
    first.finishAndReleaseAll();
    pass(0);
    assertNotNull(next.pipeline().get(SslHandler.class));
  }

  @Test
  void bytesOfAHandshakeAreLimited() {
    EmbeddedChannel channel = connect(BEGINNING);
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[TlsHandshake.MAX_BYTES]));
    assertFalse(channel.isOpen());
    assertEquals(1, log.count("bytes during the TLS handshake"));
  }
}
