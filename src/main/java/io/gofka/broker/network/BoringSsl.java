package io.gofka.broker.network;

import io.gofka.common.tls.Identity;
import io.gofka.common.tls.ServerTls;
import io.gofka.common.tls.TlsException;
import io.gofka.common.tls.TlsMaterial;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Netty's native TLS library, for connections that lose nothing of the JDK's by it. */
public final class BoringSsl {
  private static final Path LIBRARIES = Path.of("/proc/self/maps");
  private static final int SUPPORTED_GROUPS = 10;

  /** P-256, P-384, P-521, X25519 and X25519MLKEM768. */
  private static final Set<Integer> GROUPS = Set.of(23, 24, 25, 29, 4588);

  /** The headers of record and message, the version, and the random bytes. */
  private static final int BEFORE_SESSION_ID_BYTES = 5 + 4 + 2 + 32;

  private BoringSsl() {}

  /**
   * For the current material; the caller releases it. The library is loaded only if it is of use.
   *
   * @throws TlsException with the reason why the JDK's TLS is needed
   */
  static SslContext context(ServerTls tls, String provider) {
    TlsMaterial material = tls.files().current();
    require(
        tls.clientAuth() == ServerTls.ClientAuth.NONE || !provider.isEmpty(),
        "BoringSSL takes only client certificates with RSA, P-256 or P-384 keys; if yours have"
            + " these, set ssl.provider=BoringSSL");
    ClientAuth clientAuth =
        switch (tls.clientAuth()) {
          case NONE -> ClientAuth.NONE;
          case REQUESTED -> ClientAuth.OPTIONAL;
          case REQUIRED -> ClientAuth.REQUIRE;
        };
    return context(
        material,
        provider,
        own ->
            SslContextBuilder.forServer(own.key(), own.chain())
                .sslProvider(SslProvider.OPENSSL_REFCNT)
                .clientAuth(clientAuth));
  }

  /**
   * A context with the material's trust, protocols and cipher suites. Blocks.
   *
   * @param side begins the context of a server or client with the material's key
   * @throws TlsException with the reason why the JDK's TLS is needed
   */
  public static SslContext context(
      TlsMaterial material, String provider, Function<Identity, SslContextBuilder> side) {
    require(!provider.equalsIgnoreCase("SunJSSE"), "ssl.provider is SunJSSE");
    // With TLS 1.3, BoringSSL accepts its three suites whatever it is told.
    require(material.hasDefaultAlgorithms(), "ssl.cipher.suites or the JVM restricts TLS");
    require(material.identities().size() == 1, "the key store has several valid keys");
    Identity own = material.identities().get(0);
    require(own.key().getAlgorithm().matches("RSA|EC"), "the key is neither RSA nor EC");
    try {
      // The library is built for glibc; with musl it may load, and then crash.
      boolean glibc =
          Files.exists(LIBRARIES)
              && !Files.readString(LIBRARIES, StandardCharsets.ISO_8859_1).contains("/ld-musl-");
      require(glibc, "BoringSSL needs Linux with glibc");
      OpenSsl.ensureAvailability();
      var sessions = material.context().getServerSessionContext();
      SslContext context =
          side.apply(own)
              .trustManager(material.trustManager())
              .protocols(material.protocols())
              .ciphers(
                  material.cipherSuites().stream().filter(OpenSsl::isCipherSuiteAvailable).toList())
              .sessionCacheSize(sessions.getSessionCacheSize())
              .sessionTimeout(sessions.getSessionTimeout())
              .build();
      return context.isClient() ? context : tried(context, material.context().createSSLEngine());
    } catch (IOException | DecoderException | LinkageError failure) {
      Throwable cause = failure;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      throw new TlsException("BoringSSL can't be used (" + cause + ")");
    }
  }

  /** Netty reports a key or certificate that BoringSSL can't use only in a handshake. */
  private static SslContext tried(SslContext context, SSLEngine client) throws SSLException {
    EmbeddedChannel channel = new EmbeddedChannel(context.newHandler(ByteBufAllocator.DEFAULT));
    try {
      client.setUseClientMode(true);
      ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
      client.wrap(ByteBuffer.allocate(0), hello);
      channel.writeInbound(Unpooled.wrappedBuffer(hello.flip()));
      return ReferenceCountUtil.retain(context);
    } finally {
      ReferenceCountUtil.release(context);
      channel.finishAndReleaseAll();
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new TlsException(otherwise);
    }
  }

  /**
   * False if the ClientHello (RFC 8446 §4.1.2) has no key exchange that BoringSSL knows, as with a
   * client that offers only DHE. Such a message is small, and so it arrives in one piece.
   */
  static boolean mayServe(ByteBuf hello) {
    try {
      hello.skipBytes(BEFORE_SESSION_ID_BYTES);
      hello.skipBytes(hello.readUnsignedByte()); // The session id.
      hello.skipBytes(hello.readUnsignedShort()); // The cipher suites.
      hello.skipBytes(hello.readUnsignedByte()); // The methods of compression.
      ByteBuf extensions = hello.readSlice(hello.readUnsignedShort());
      while (extensions.isReadable()) {
        int type = extensions.readUnsignedShort();
        ByteBuf content = extensions.readSlice(extensions.readUnsignedShort());
        for (int i = Short.BYTES; type == SUPPORTED_GROUPS && i < content.capacity(); i += 2) {
          if (GROUPS.contains(content.getUnsignedShort(i))) {
            return true;
          }
        }
      }
      return false;
    } catch (IndexOutOfBoundsException incomplete) {
      return true;
    }
  }
}
