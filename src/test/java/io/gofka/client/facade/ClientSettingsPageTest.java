package io.gofka.client.facade;

import static io.gofka.docs.MarkdownTable.code;
import static io.gofka.docs.MarkdownTable.prose;

import io.gofka.docs.GeneratedPage;
import io.gofka.docs.MarkdownTable;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Holds docs/client-settings.md against the code. {@code -Dgofka.rewrite=true} writes it anew. */
class ClientSettingsPageTest {
  private static final Path PAGE = Path.of("docs/client-settings.md");

  private static final String HEADING =
      """
      # Settings of the client

      What `properties` accepts, by the names of Kafka's own clients; made from the code. Values are numbers or texts, times
      are in ms. The defaults are Kafka's, except for `client.id`, `group.protocol`, `isolation.level`, `sasl.mechanism` and
      `security.protocol`; most programs need no others.

      It also takes `ssl.*` for [TLS](client.md#tls) and `sasl.*` for the [login](client.md#login).

      Other settings of Kafka's clients are [replaced](client.md#configuration) or not supported. The error of
      `connect()` says what to do instead.
      """;

  @Test
  void pageExplainsEveryProperty() throws IOException {
    StringBuilder page = new StringBuilder(HEADING);
    ClientProperties.sections()
        .forEach(
            (heading, properties) -> {
              MarkdownTable table = new MarkdownTable("Property", "Default", "Meaning");
              for (Property<?> property : properties) {
                table.row(
                    code(property.name()),
                    property.byDefault().isEmpty() ? "–" : code(property.byDefault()),
                    meaning(property));
              }
              page.append("\n## ").append(heading).append("\n\n").append(table);
            });
    GeneratedPage.assertCurrent(PAGE, page);
  }

  /** Any text, and any number that makes sense, need no explanation. */
  private static String meaning(Property<?> property) {
    boolean plain = property.allowed().equals("a text") || property.allowed().contains("at least");
    return prose(property.meaning())
        + (plain ? "" : "<br>Allowed: " + prose(property.allowed()) + ".");
  }
}
