package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.NetworkNamespaces;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests with network namespaces may run beside tests with a browser. */
@InLongRuns
@Needs({Need.CHROMIUM, Need.NETWORK_NAMESPACES, Need.TUN_DEVICE})
class NetworkChangesIT {
  /** Chromium's limit for one server. A further request waits for a connection. */
  private static final int CONNECTIONS = 6;

  @RegisterExtension static final Browser BROWSER = new Browser();

  @Test
  void waitingRequestSurvivesANetworkThatComesAndGoes() throws IOException {
    Queue<HttpExchange> held = new ConcurrentLinkedQueue<>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", NetworkChangesIT::answer);
    server.createContext("/held", held::add);
    server.start();
    try {
      BROWSER.open("http://127.0.0.1:" + server.getAddress().getPort());
      BROWSER.run("for (let i = 0; i < arguments[0]; i++) fetch('/held/' + i);", CONNECTIONS);
      Await.until("all connections are busy", () -> held.size() == CONNECTIONS);
      BROWSER.run("window.waiting = fetch('/next').then(answer => answer.statusText, String);");

      try (var network = NetworkNamespaces.create(2)) {
        network.delay(1, 1, 1);
      }

      for (HttpExchange request : held) {
        answer(request);
      }
      assertEquals("OK", BROWSER.run("return window.waiting;"));
    } finally {
      server.stop(0);
    }
  }

  private static void answer(HttpExchange request) throws IOException {
    try (request) {
      request.getResponseHeaders().add("Content-Type", "text/html");
      request.sendResponseHeaders(200, -1);
    }
  }
}
