package io.gofka.system.kubernetes;

import static io.gofka.support.Hang.LIMIT;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Requests to the API server of a {@link ControlPlane}, with all rights. */
final class AdminClient {
  private static final ObjectMapper JSON = new ObjectMapper();

  final URI url;
  private final String token;
  private final HttpClient http;

  AdminClient(URI url, Path folder) throws IOException, GeneralSecurityException {
    this.url = url;
    this.token = Files.readString(folder.resolve("token"));
    KeyStore authorities = KeyStore.getInstance("PKCS12");
    authorities.load(null, null);
    try (InputStream pem = Files.newInputStream(folder.resolve("ca.crt"))) {
      authorities.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    }
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(authorities);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    this.http =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
  }

  /** Empty if there is no such object. */
  <T> Optional<T> get(String path, Class<T> type) {
    return send("GET", path, "").map(text -> parse(text, type));
  }

  static <T> T parse(String json, Class<T> type) {
    try {
      return JSON.readValue(json, type);
    } catch (IOException failure) {
      throw new IllegalStateException(json, failure);
    }
  }

  /**
   * @param body JSON, with single quotes in place of double quotes
   * @return empty if the object doesn't exist, or another object has taken its name
   */
  Optional<String> send(String method, String path, String body) {
    String type = method.equals("PATCH") ? "merge-patch+json" : "json";
    HttpRequest request =
        HttpRequest.newBuilder(url.resolve(path))
            .timeout(LIMIT)
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/" + type)
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    try {
      HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      int status = answer.statusCode();
      if (status == 404 || status == 409 || (status == 422 && answer.body().contains("uid"))) {
        return Optional.empty();
      }
      if (status >= 300) {
        throw new IllegalStateException(method + " " + path + ": " + answer.body());
      }
      return Optional.of(answer.body());
    } catch (IOException | InterruptedException failure) {
      throw new IllegalStateException(method + " " + path, failure);
    }
  }
}
