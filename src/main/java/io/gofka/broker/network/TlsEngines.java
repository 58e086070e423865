package io.gofka.broker.network;

import io.gofka.common.Loggers;
import io.gofka.common.tls.ServerTls;
import io.gofka.common.tls.TlsException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.Executor;
import org.slf4j.Logger;

/** Gives each connection of a listener {@link BoringSsl} or the JDK's TLS. For any thread. */
public final class TlsEngines implements AutoCloseable {
  private static final Logger LOG = Loggers.of(TlsEngines.class);

  private final ServerTls tls;
  private boolean closed;

  /** Null for the JDK's TLS. Its native memory is freed when no connection uses it either. */
  private SslContext boringSsl;

  /** Blocks. {@code provider} is the value of {@code ssl.provider}, or empty. */
  public TlsEngines(ServerTls tls, String listener, String provider) {
    this.tls = tls;
    choose(listener, provider);
    tls.files().onChange(() -> choose(listener, provider));
  }

  private void choose(String listener, String provider) {
    try {
      replace(BoringSsl.context(tls, provider));
      LOG.info("The listener {} encrypts with BoringSSL.", listener);
    } catch (TlsException reason) {
      replace(null);
      LOG.info("The listener {} encrypts with the JDK: {}.", listener, reason.getMessage());
    }
  }

  private synchronized void replace(SslContext next) {
    ReferenceCountUtil.release(closed ? next : boringSsl);
    boringSsl = closed ? null : next;
  }

  public ServerTls tls() {
    return tls;
  }

  /** {@code first} is what the client has sent so far; {@code tasks} computes the handshake. */
  synchronized SslHandler newHandler(ByteBufAllocator allocator, ByteBuf first, Executor tasks) {
    if (boringSsl != null && BoringSsl.mayServe(first.duplicate())) {
      SslHandler handler = boringSsl.newHandler(allocator, tasks);
      handler.setWrapDataSize(RegionReader.PIECE_BYTES);
      return handler;
    }
    SslHandler handler = new SslHandler(tls.newEngine(), tasks);
    handler.setWrapDataSize(TlsHandshake.RECORD_BYTES);
    handler.setCumulator(HeapCumulator.INSTANCE);
    return handler;
  }

  /** Stops following files. Open connections continue. */
  @Override
  public synchronized void close() {
    tls.files().close();
    replace(null);
    closed = true;
  }
}
