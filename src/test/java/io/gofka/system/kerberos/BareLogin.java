package io.gofka.system.kerberos;

import static io.gofka.support.Hang.LIMIT_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.security.auth.module.Krb5LoginModule;
import io.gofka.support.WireClient;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;

/** A connection that logs in with SaslHandshake version 0, after which messages are bare frames. */
final class BareLogin implements AutoCloseable {
  private final Socket socket;
  private final WireClient wire;

  BareLogin(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(LIMIT_MS);
    wire = new WireClient(socket);
    var handshake = new SaslHandshakeRequestData().setMechanism("GSSAPI");
    assertEquals(0, wire.ask(handshake, 0, SaslHandshakeResponseData.class).errorCode());
  }

  /**
   * @param actingAs the authorization id; null for none
   * @return the first message, which has the ticket
   */
  byte[] logIn(String principal, Path keytab, String actingAs) throws Exception {
    Subject subject = new Subject();
    Krb5LoginModule module = new Krb5LoginModule();
    Map<String, String> options =
        new HashMap<>(Map.of("principal", principal, "keyTab", "" + keytab));
    List.of("useKeyTab", "doNotPrompt", "refreshKrb5Config").forEach(it -> options.put(it, "true"));
    module.initialize(subject, null, new HashMap<>(), options);
    module.login();
    module.commit();
    return Subject.callAs(subject, () -> exchange(actingAs));
  }

  private byte[] exchange(String actingAs) throws IOException {
    SaslClient client =
        Sasl.createSaslClient(new String[] {"GSSAPI"}, actingAs, "kafka", "localhost", null, null);
    byte[] first = client.evaluateChallenge(new byte[0]);
    send(first);
    while (!client.isComplete()) {
      ByteBuffer frame = WireClient.readFrame(socket);
      byte[] challenge = new byte[frame.remaining()];
      frame.get(challenge);
      send(client.evaluateChallenge(challenge));
    }
    return first;
  }

  void send(byte[] message) throws IOException {
    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
    out.writeInt(message.length);
    out.write(message);
  }

  /** Fails if the broker has answered the last message of the login, too. */
  boolean isServed() throws IOException {
    return !wire.apiVersions().apiKeys().isEmpty();
  }

  void createTopic(String name) throws IOException {
    var request = new CreateTopicsRequestData().setTimeoutMs(LIMIT_MS);
    request
        .topics()
        .add(
            new CreateTopicsRequestData.CreatableTopic()
                .setName(name)
                .setNumPartitions(1)
                .setReplicationFactor((short) 1));
    assertEquals(
        0, wire.ask(request, 5, CreateTopicsResponseData.class).topics().find(name).errorCode());
  }

  boolean isClosedWithoutAnswer() throws IOException {
    return socket.getInputStream().read() < 0;
  }

  @Override
  public void close() throws IOException {
    wire.close();
  }
}
