package io.gofka.mirror.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.signer.Aws4Signer;
import software.amazon.awssdk.auth.signer.params.Aws4PresignerParams;
import software.amazon.awssdk.http.SdkHttpFullRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.regions.Region;

/**
 * TLS and the IAM login of Amazon MSK, in front of a broker without logins on this machine. It
 * accepts any key whose secret is {@link TestSts#secretOf}, and checks signatures with the signer
 * that Amazon's library uses.
 */
public final class MskStandIn implements AutoCloseable {
  public static final String REGION = "eu-central-1";

  private static final long SESSION_MS = 1_000;
  private static final String IAM = "AWS_MSK_IAM";
  private static final String AMAZON = "software.amazon.msk.auth.iam.";

  /** Mechanism and key's id of each accepted login. */
  public final List<String> logins = new CopyOnWriteArrayList<>();

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Socket> clients = new CopyOnWriteArrayList<>();
  private final ServerSocket server;
  private final int brokerPort;

  public MskStandIn(SSLContext tls, int port, int brokerPort) throws IOException {
    this.brokerPort = brokerPort;
    server =
        tls.getServerSocketFactory().createServerSocket(port, 50, InetAddress.getLoopbackAddress());
    var _ = threads.submit(this::accept);
  }

  /** The broker behind a stand-in with these ports; not started. */
  public static TestNode broker(int port, int brokerPort) {
    String own = "PLAINTEXT://127.0.0.1:" + Ports.free();
    return new TestNode()
        .with("kafka.listeners", own + ",MSK://127.0.0.1:" + brokerPort)
        .with("kafka.advertised.listeners", own + ",MSK://127.0.0.1:" + port)
        .with("kafka.listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,MSK:PLAINTEXT");
  }

  /** The properties for Amazon's library, with these JAAS options. */
  public static Map<String, String> iam(String options) {
    return Map.ofEntries(
        entry("security.protocol", "SASL_SSL"),
        entry("sasl.mechanism", IAM),
        entry("sasl.jaas.config", AMAZON + "IAMLoginModule required " + options + ";"),
        entry("sasl.client.callback.handler.class", AMAZON + "IAMClientCallbackHandler"));
  }

  /** The same for OAUTHBEARER. */
  public static Map<String, String> iamBearer(String options) {
    String module = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
    String handler = AMAZON + "IAMOAuthBearerLoginCallbackHandler";
    return Map.ofEntries(
        entry("security.protocol", "SASL_SSL"),
        entry("sasl.mechanism", "OAUTHBEARER"),
        entry("sasl.jaas.config", module + " required " + options + ";"),
        entry("sasl.login.callback.handler.class", handler),
        entry("sasl.client.callback.handler.class", handler));
  }

  /** Ends with the exception of the closed socket. */
  private Void accept() throws IOException {
    while (true) {
      Socket client = server.accept();
      clients.add(client);
      var _ = threads.submit(() -> serve(client));
    }
  }

  private Void serve(Socket client) throws IOException {
    try (client;
        Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
      String mechanism = "";
      boolean isLoggedIn = false;
      while (true) {
        ByteBuffer frame = WireClient.readFrame(client);
        if (isLoggedIn && !ApiKeys.hasId(frame.getShort(0))) { // Only Gofka has this API.
          write(broker, frame);
          write(client, WireClient.readFrame(broker));
          continue;
        }
        ByteBuffer rest = frame.duplicate();
        RequestHeader header = RequestHeader.parse(rest);
        var body = new ByteBufferAccessor(rest);
        if (header.apiKey() == ApiKeys.SASL_HANDSHAKE) {
          mechanism = SaslHandshakeRequest.parse(body, header.apiVersion()).data().mechanism();
          var offered = List.of(IAM, "OAUTHBEARER");
          Errors error =
              offered.contains(mechanism) ? Errors.NONE : Errors.UNSUPPORTED_SASL_MECHANISM;
          answer(
              client,
              header,
              new SaslHandshakeResponseData().setErrorCode(error.code()).setMechanisms(offered));
        } else if (header.apiKey() == ApiKeys.SASL_AUTHENTICATE) {
          byte[] sent = SaslAuthenticateRequest.parse(body, header.apiVersion()).data().authBytes();
          SaslAuthenticateResponseData result = logIn(mechanism, new String(sent, UTF_8));
          isLoggedIn = result.errorCode() == Errors.NONE.code();
          answer(client, header, result);
        } else if (isLoggedIn || header.apiKey() == ApiKeys.API_VERSIONS) {
          write(broker, frame);
          write(client, WireClient.readFrame(broker));
        } else {
          return null;
        }
      }
    }
  }

  private SaslAuthenticateResponseData logIn(String mechanism, String sent) {
    boolean isIam = mechanism.equals(IAM);
    MskMessage message =
        isIam
            ? MskMessage.ofPayload(sent)
            : MskMessage.ofToken(sent.replaceFirst("^n,,\1auth=Bearer ([\\w-]+)\1\1$", "$1"));
    // Kafka's client signs the name that it finds for an address.
    String own = message.get("host").equals("localhost") ? "localhost" : "127.0.0.1";
    String host = isIam ? own : "kafka." + REGION + ".amazonaws.com";
    var result = new SaslAuthenticateResponseData().setAuthBytes(new byte[0]);
    if (!signature(message, host).equals(message.get("X-Amz-Signature"))) {
      return result
          .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
          .setErrorMessage("[1]: Access denied");
    }
    logins.add(mechanism + " " + message.keyId());
    String json = isIam ? "{\"version\":\"2020_10_22\",\"request-id\":\"1\"}" : "";
    return result.setAuthBytes(json.getBytes(UTF_8)).setSessionLifetimeMs(SESSION_MS);
  }

  @SuppressWarnings("deprecation")
  private static String signature(MskMessage message, String host) {
    String id = message.keyId();
    String session = message.get("X-Amz-Security-Token");
    var request =
        SdkHttpFullRequest.builder()
            .method(SdkHttpMethod.GET)
            .protocol("https")
            .host(host)
            .putRawQueryParameter("Action", "kafka-cluster:Connect");
    var signing =
        Aws4PresignerParams.builder()
            .awsCredentials(
                session.isEmpty()
                    ? AwsBasicCredentials.create(id, TestSts.secretOf(id))
                    : AwsSessionCredentials.create(id, TestSts.secretOf(id), session))
            .signingClockOverride(Clock.fixed(message.signedAt(), ZoneOffset.UTC))
            .expirationTime(
                message.signedAt().plusSeconds(Long.parseLong(message.get("X-Amz-Expires"))))
            .signingRegion(Region.of(REGION))
            .signingName("kafka-cluster");
    return Aws4Signer.create()
        .presign(request.build(), signing.build())
        .firstMatchingRawQueryParameter("X-Amz-Signature")
        .orElseThrow();
  }

  private static void answer(Socket client, RequestHeader to, ApiMessage response)
      throws IOException {
    var header = to.toResponseHeader();
    write(
        client,
        RequestUtils.serialize(header.data(), header.headerVersion(), response, to.apiVersion()));
  }

  private static void write(Socket socket, ByteBuffer frame) throws IOException {
    OutputStream out = socket.getOutputStream();
    int size = frame.remaining();
    out.write(ByteBuffer.allocate(Integer.BYTES + size).putInt(size).put(frame).array());
    out.flush();
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket client : clients) {
      client.close();
    }
    threads.shutdownNow();
  }
}
