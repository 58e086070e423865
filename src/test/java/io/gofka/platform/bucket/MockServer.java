package io.gofka.platform.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.tls.Identity;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** An HTTP server on loopback. As a proxy, it answers in place of the host that was asked for. */
final class MockServer implements AutoCloseable {
  static final String OK = answer(200, "ETag: \"1\"\r\n", "");

  /** The head of a request. */
  record Request(List<String> lines) {
    String line() {
      return lines.get(0).replace(" HTTP/1.1", "");
    }

    /** Empty if the request lacks the header. */
    String header(String name) {
      return lines.stream()
          .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
          .map(line -> line.substring(name.length() + 1).strip())
          .findFirst()
          .orElse("");
    }
  }

  final List<Request> requests = new CopyOnWriteArrayList<>();
  volatile Function<Request, String> answers = request -> OK;
  volatile SSLContext tunnelTls;

  private final ServerSocket server = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());

  MockServer() throws IOException {
    new Thread(this::accept).start();
  }

  static String answer(int status, String headers, String body) {
    return "HTTP/1.1 %s X\r\nConnection: close\r\n%sContent-Length: %s\r\n\r\n%s"
        .formatted(status, headers, body.length(), body);
  }

  static SSLContext tls(Identity identity) throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry(
        "server", identity.key(), new char[0], identity.chain().toArray(new Certificate[0]));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, new char[0]);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    return tls;
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  Request last() {
    return requests.get(requests.size() - 1);
  }

  private void accept() {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        serve(socket);
      } catch (IOException ended) {
        // The client has left, or the test is over.
      }
    }
  }

  private void serve(Socket socket) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    Request request = new Request(head.toString().lines().toList());
    requests.add(request);
    String answer = answers.apply(request);
    if (request.line().startsWith("CONNECT") && answer.equals(OK)) {
      socket.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
      try (Socket tunnel = tunnelTls.getSocketFactory().createSocket(socket, null, true)) {
        serve(tunnel);
      }
      return;
    }
    if (!request.header("Expect").isEmpty()) {
      socket.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8));
    }
    socket.getInputStream().readNBytes(Integer.parseInt("0" + request.header("Content-Length")));
    socket.getOutputStream().write(answer.getBytes(UTF_8));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
