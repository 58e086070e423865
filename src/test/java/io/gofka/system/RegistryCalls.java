package io.gofka.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.system.browser.Browser;
import io.gofka.system.process.Broker;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Prepares the schema registry of a node. */
public final class RegistryCalls {
  private RegistryCalls() {}

  public static void register(Broker node, String subject, String type, String schema) {
    URI versions = URI.create(Browser.pageOf(node) + "/registry/subjects/" + subject + "/versions");
    String body = JsonObject.of("schemaType", type, "schema", schema).encode();
    HttpResponse<String> answer =
        HttpClient.newHttpClient()
            .sendAsync(
                HttpRequest.newBuilder(versions)
                    .version(HttpClient.Version.HTTP_1_1)
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build(),
                HttpResponse.BodyHandlers.ofString())
            .join();
    assertEquals(200, answer.statusCode(), answer.body());
  }
}
