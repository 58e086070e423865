package io.gofka.tools.doctor.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.TlsFailure;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TlsMaterial;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.Wire;
import io.gofka.protocol.WireException;
import io.gofka.protocol.message.ApiVersionsRequest;
import io.gofka.protocol.message.RequestHeader;
import io.gofka.protocol.message.SaslHandshakeRequest;
import io.gofka.protocol.message.SaslHandshakeResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * Finds out what listens at a port. Each probe blocks, has a connection of its own, and sends no
 * password. Any thread may call it.
 */
final class PortProbes implements AutoCloseable {
  private static final int CORRELATION_ID = 0x676f666b;
  private static final int HTTP = 0x48545450;
  private static final int MAX_HANDSHAKE_BYTES = 64 * 1024;

  /** How a port answers a request. */
  enum Answer {
    KAFKA,
    HTTP,
    OTHER
  }

  /**
   * @param chain the server's certificates; empty without TLS
   */
  record Greeting(Answer answer, List<X509Certificate> chain) {}

  /**
   * What a server reveals in a TLS handshake.
   *
   * @param chain empty if the server has refused the handshake before it sent certificates
   */
  record OfferedTls(List<X509Certificate> chain, boolean asksForCertificate) {}

  private final HostPort address;
  private final InetAddress ip;
  private final int timeoutMs;
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

  PortProbes(HostPort address, InetAddress ip, Duration timeout) {
    this.address = address;
    this.ip = ip;
    this.timeoutMs = Math.toIntExact(timeout.toMillis());
  }

  InetAddress ip() {
    return ip;
  }

  /** The connection stays open until {@link #close}. */
  Socket connect() throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReuseAddress(true); // Or no node could listen at its local port for a minute.
    socket.setSoTimeout(timeoutMs);
    socket.connect(new InetSocketAddress(ip, address.port()), timeoutMs);
    return socket;
  }

  /** Sends ApiVersions, which every Kafka node answers without a login. */
  Greeting greet(Socket connected, Optional<FileTls> tls) throws IOException {
    try (Socket socket = encrypt(connected, tls)) {
      send(socket, ApiKey.API_VERSIONS, new ApiVersionsRequest(), (short) 0);
      DataInputStream in = new DataInputStream(socket.getInputStream());
      int size = in.readInt();
      if (size == HTTP || size < Integer.BYTES || size > MAX_HANDSHAKE_BYTES) {
        return new Greeting(size == HTTP ? Answer.HTTP : Answer.OTHER, List.of());
      }
      if (in.readInt() != CORRELATION_ID) {
        return new Greeting(Answer.OTHER, List.of());
      }
      in.skipNBytes(size - Integer.BYTES); // Unread bytes would make the close a reset.
      return new Greeting(Answer.KAFKA, chainOf(socket));
    }
  }

  private static List<X509Certificate> chainOf(Socket socket) throws IOException {
    return socket instanceof SSLSocket encrypted
        ? Stream.of(encrypted.getSession().getPeerCertificates())
            .map(X509Certificate.class::cast)
            .toList()
        : List.of();
  }

  /** An HTTP server may wait for the end of a line before it refuses a request of Kafka. */
  boolean answersHttp(Optional<FileTls> tls) throws IOException {
    try (Socket socket = encrypt(connect(), tls)) {
      socket.getOutputStream().write("OPTIONS * HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
      return new DataInputStream(socket.getInputStream()).readInt() == HTTP;
    }
  }

  /**
   * Empty if the port has no TLS. Only shakes hands, so it needn't trust the server.
   *
   * @param tls gives the protocols and cipher suites
   */
  Optional<OfferedTls> offeredTls(Optional<FileTls> tls)
      throws IOException, GeneralSecurityException {
    HandshakeWitness witness = new HandshakeWitness();
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[] {witness}, new TrustManager[] {witness}, null);
    try (SSLSocket socket = layer(context, connect(), tls)) {
      socket.startHandshake();
    } catch (IOException refused) {
      if (witness.offered().chain().isEmpty() && TlsFailure.refusal(refused).isEmpty()) {
        return Optional.empty();
      }
    }
    return Optional.of(witness.offered());
  }

  /** The SASL mechanisms of a Kafka listener; empty if it has no logins. */
  List<String> offeredMechanisms(Optional<FileTls> tls) throws IOException {
    short version = 1;
    try (Socket socket = encrypt(connect(), tls)) {
      // A listener names its mechanisms when it refuses an unknown mechanism.
      send(socket, ApiKey.SASL_HANDSHAKE, new SaslHandshakeRequest().mechanism("NONE"), version);
      DataInputStream in = new DataInputStream(socket.getInputStream());
      ByteBuf frame =
          Unpooled.wrappedBuffer(
              in.readNBytes(Math.max(0, Math.min(in.readInt(), MAX_HANDSHAKE_BYTES))));
      var answer = SaslHandshakeResponse.read(frame.skipBytes(Integer.BYTES), version);
      return answer.errorCode() == ErrorCode.UNSUPPORTED_SASL_MECHANISM.code()
          ? answer.mechanisms()
          : List.of();
    } catch (WireException | IndexOutOfBoundsException unreadable) {
      throw new IOException(unreadable);
    }
  }

  private static void send(Socket socket, ApiKey key, ApiMessage request, short version)
      throws IOException {
    RequestHeader header =
        new RequestHeader()
            .requestApiKey(key.id())
            .requestApiVersion(version)
            .correlationId(CORRELATION_ID)
            .clientId("gofka-doctor");
    short headerVersion = key.requestHeaderVersion(version);
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    for (Object part :
        Wire.frame(UnpooledByteBufAllocator.DEFAULT, header, headerVersion, request, version)) {
      frame.writeBytes(ByteBufUtil.getBytes((ByteBuf) part));
      ((ByteBuf) part).release();
    }
    frame.writeTo(socket.getOutputStream());
  }

  /** With the same keys, trust and rules as the client. */
  private Socket encrypt(Socket connected, Optional<FileTls> tls) throws IOException {
    if (tls.isEmpty()) {
      return connected;
    }
    SSLSocket socket = layer(tls.get().latest().context(), connected, tls);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm(
        tls.get().settings().verifiesHostNames() ? "HTTPS" : null);
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  private SSLSocket layer(SSLContext context, Socket connected, Optional<FileTls> tls)
      throws IOException {
    var socket =
        (SSLSocket)
            context
                .getSocketFactory()
                .createSocket(connected, address.host(), address.port(), true);
    if (tls.isPresent()) {
      TlsMaterial material = tls.get().latest();
      socket.setEnabledProtocols(material.protocols().toArray(String[]::new));
      socket.setEnabledCipherSuites(material.cipherSuites().toArray(String[]::new));
    }
    return socket;
  }

  /** Ends the probes that still wait. */
  @Override
  public void close() {
    for (Socket socket : sockets) {
      try {
        socket.close();
      } catch (IOException alreadyBroken) {
        // The socket is released in any case.
      }
    }
  }
}
