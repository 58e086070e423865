package io.gofka.cli.kubernetes;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Kubernetes' API server, as the service account of this pod may use it. */
final class ApiServer {
  private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int FIRST_ERROR = 300;

  private final URI address;
  private final String namespace;
  private final HttpClient http;

  private ApiServer(URI address, String namespace, SSLContext tls) {
    this.address = address;
    this.namespace = namespace;
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .sslContext(tls)
            .build();
  }

  static ApiServer ofThisPod(Map<String, String> environment) {
    String host = environment.get("KUBERNETES_SERVICE_HOST");
    String port = environment.get("KUBERNETES_SERVICE_PORT");
    if (host == null || port == null) {
      throw new StepFailed(
          "This command runs only in a pod of the Helm chart: KUBERNETES_SERVICE_HOST or KUBERNETES_SERVICE_PORT is not set.");
    }
    try {
      return new ApiServer(
          URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port),
          Files.readString(ACCOUNT.resolve("namespace")).strip(),
          trusting(ACCOUNT.resolve("ca.crt")));
    } catch (IOException | GeneralSecurityException unreadable) {
      throw new StepFailed(
          "The pod's service account can't be read in " + ACCOUNT + ": " + unreadable);
    }
  }

  private static SSLContext trusting(Path file) throws IOException, GeneralSecurityException {
    KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
    authorities.load(null, null);
    try (InputStream pem = Files.newInputStream(file)) {
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        authorities.setCertificateEntry("ca-" + authorities.size(), each);
      }
    }
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(authorities);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  /**
   * The path of an object in this pod's namespace, such as {@code path("api/v1", "pods", name)}.
   */
  String path(String api, String resource, String name) {
    return "/%s/namespaces/%s/%s/%s".formatted(api, namespace, resource, name);
  }

  /** Empty if there is no such object. */
  Optional<JsonObject> get(String path) {
    return send("GET", path, "", NOT_FOUND);
  }

  /**
   * Merges fields into an object; a null removes its field.
   *
   * @return false if the patch has a {@code resourceVersion}, and the object has changed since
   */
  boolean patch(String path, JsonObject fields) {
    return send("PATCH", path, fields.encode(), CONFLICT).isPresent();
  }

  void delete(String path) {
    send("DELETE", path, "", NOT_FOUND);
  }

  /** Empty if the answer has the tolerated status. */
  private Optional<JsonObject> send(String method, String path, String body, int tolerated) {
    try {
      // Kubernetes replaces the token while a long removal runs.
      String token = Files.readString(ACCOUNT.resolve("token")).strip();
      HttpRequest.Builder request =
          HttpRequest.newBuilder(address.resolve(path))
              .timeout(TIMEOUT)
              .header("Authorization", "Bearer " + token)
              .header("User-Agent", "gofka")
              .method(method, BodyPublishers.ofString(body));
      if (!body.isEmpty()) {
        request.header("Content-Type", "application/merge-patch+json");
      }
      HttpResponse<String> answer =
          http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() == tolerated) {
        return Optional.empty();
      }
      JsonObject content = new JsonObject(answer.body());
      if (answer.statusCode() >= FIRST_ERROR) {
        throw new StepFailed(
            "Kubernetes refuses %s %s with status %s: %s"
                .formatted(method, path, answer.statusCode(), content.getString("message")));
      }
      return Optional.of(content);
    } catch (IOException | DecodeException unanswered) {
      throw new StepFailed(
          "Kubernetes doesn't answer %s %s at %s: %s. A network policy must let this pod reach that address."
              .formatted(method, path, address, unanswered));
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      throw new StepFailed("The command was interrupted.");
    }
  }
}
