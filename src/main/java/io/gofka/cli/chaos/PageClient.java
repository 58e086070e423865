package io.gofka.cli.chaos;

import io.gofka.cli.CommandError;
import io.gofka.cli.ProgramFile;
import io.gofka.cli.login.SafeUrls;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.ClientTls;
import io.gofka.client.connection.Login;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Calls the HTTP API of a node's page. */
final class PageClient {
  private static final Duration CONNECT_TIME = Duration.ofSeconds(5);
  private static final Duration ANSWER_TIME = Duration.ofSeconds(60);
  private static final int MAX_ANSWER_BYTES = 4 << 20;
  private static final int SUCCESS = 200;
  private static final int NOT_LOGGED_IN = 401;
  private static final String NO_PAGE = "PAGE_NOT_AVAILABLE";

  private final URI page;
  private final HttpClient http;
  private final Optional<Login> login;
  private volatile boolean takesLogins;
  private volatile String top;
  private volatile boolean topFound;

  PageClient(URI page, ClientSecurity security) {
    this.page = page;
    this.top = page.getRawPath().replaceAll("/+", "/").replaceFirst("/$", "");
    this.login = security.login();
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1) // Without an attempt to change to HTTP/2.
            .connectTimeout(CONNECT_TIME);
    security
        .tls()
        .flatMap(ClientTls::trust)
        .map(PageClient::trusting)
        .ifPresent(builder::sslContext);
    this.http = builder.build();
  }

  private static SSLContext trusting(TrustOptions trusted) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trusted.getTrustManagerFactory(null).getTrustManagers(), null);
      return context;
    } catch (Exception impossible) { // The files were read and checked before.
      throw new IllegalStateException(impossible);
    }
  }

  /** The page did not do it, or can't be reached. */
  static final class Failure extends Exception {
    private static final long serialVersionUID = 1;

    private final String code;

    Failure(String code, String message) {
      super(message, null, false, false);
      this.code = code;
    }

    /** Prints it, and returns the command's exit code. */
    int print(PrintWriter errors, boolean json) {
      new CommandError(code, getMessage()).print(errors, json);
      return 1;
    }
  }

  static String encoded(String part) {
    return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
  }

  JsonObject get(String path) throws Failure {
    return send("GET", path, HttpRequest.BodyPublishers.noBody());
  }

  JsonObject delete(String path) throws Failure {
    return send("DELETE", path, HttpRequest.BodyPublishers.noBody());
  }

  JsonObject post(String path, JsonObject body) throws Failure {
    return send("POST", path, HttpRequest.BodyPublishers.ofString(body.encode()));
  }

  /**
   * Over plain HTTP, a password that the node would refuse is not sent. A token stays on this
   * machine.
   */
  private JsonObject send(String method, String path, HttpRequest.BodyPublisher body)
      throws Failure {
    boolean isToken = login.filter(Login::isBearer).isPresent();
    findTop();
    if (isToken && !SafeUrls.isSafe(page)) {
      if (session().getBoolean("required", true)) {
        throw new Failure(
            "NOT_LOGGED_IN",
            "A token is not sent over plain HTTP to another machine. Give --page a URL with https.");
      }
      return send(method, path, body, Optional.empty());
    }
    if (login.isPresent()
        && !isToken
        && !takesLogins
        && "http".equalsIgnoreCase(page.getScheme())) {
      String obstacle = session().getString("obstacle");
      if (obstacle != null) {
        throw new Failure("NOT_LOGGED_IN", obstacle);
      }
      takesLogins = true;
    }
    return send(method, path, body, login);
  }

  /** What the page says of its login to a caller that isn't logged in. */
  private JsonObject session() throws Failure {
    return send("GET", "/session", HttpRequest.BodyPublishers.noBody(), Optional.empty());
  }

  /**
   * The address may have the path of a proxy, that of a page such as /chaos, or both. The API is
   * below the longest part of it that answers as a node does.
   */
  private void findTop() {
    while (!topFound && !top.isEmpty()) {
      try {
        topFound = session().containsKey("required");
      } catch (Failure notHere) {
        topFound = !notHere.code.equals(NO_PAGE); // The request itself tells why it is refused.
      }
      top = topFound ? top : top.substring(0, top.lastIndexOf('/'));
    }
  }

  private JsonObject send(
      String method, String path, HttpRequest.BodyPublisher body, Optional<Login> sender)
      throws Failure {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(page.resolve(top + "/api/v1" + path))
            .timeout(ANSWER_TIME)
            .method(method, body);
    if (method.equals("POST")) {
      request.header("Content-Type", "application/json");
    }
    try {
      sender.ifPresent(given -> request.header("Authorization", given.authorization().join()));
    } catch (CompletionException noToken) {
      throw new Failure(
          "NOT_LOGGED_IN",
          "There is no token for the page: " + noToken.getCause().getMessage() + ".");
    }
    HttpResponse<InputStream> response;
    byte[] received;
    try {
      response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream in = response.body()) {
        received = in.readNBytes(MAX_ANSWER_BYTES); // What is cut off is no JSON.
      }
    } catch (SSLException untrusted) {
      throw new Failure(
          NO_PAGE,
          "TLS with "
              + page
              + " has failed: "
              + untrusted.getMessage()
              + ". Name its CA with --tls-ca.");
    } catch (IOException unreachable) {
      throw new Failure(
          NO_PAGE,
          "There is no page at "
              + page
              + ". Start a cluster with "
              + ProgramFile.call("demo")
              + ", or name the page of a node with --page.");
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      throw new Failure("INTERRUPTED", "The command was interrupted.");
    }
    JsonObject answer = read(new String(received, StandardCharsets.UTF_8));
    if (response.statusCode() == NOT_LOGGED_IN && login.isEmpty()) {
      throw new Failure("NOT_LOGGED_IN", page + " needs a login: give --user, or set GOFKA_USER.");
    }
    if (response.statusCode() != SUCCESS) {
      JsonObject error = answer.getJsonObject("error", new JsonObject());
      throw new Failure(
          error.getString("code", "REFUSED"),
          error.getString("message", page + " answers with status " + response.statusCode() + "."));
    }
    return answer;
  }

  /** Another kind of server may listen there. */
  private JsonObject read(String body) throws Failure {
    try {
      return new JsonObject(body);
    } catch (DecodeException foreign) {
      throw new Failure(NO_PAGE, page + " is not the page of a Gofka node of this release.");
    }
  }
}
