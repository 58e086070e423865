package io.gofka.common.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrincipalRulesTest {
  private static final List<String> SUBJECTS =
      List.of("CN=Alice", "CN=Bob,OU=Shop,O=Acme", "CN=a/b,OU=Lab", "CN=x\\, y,O=$1", "O=None");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DEFAULT",
        "RULE:^CN=([^,]+).*$/$1/",
        "RULE:^CN=(.*?),OU=(.*?),.*$/$1@$2/L, RULE:^CN=(\\w{1,9})$/$1/U ,DEFAULT",
        "RULE:^CN=(.*)\\/(.*),OU=Lab$/$2\\/$1/,DEFAULT",
        "RULE:^CN=(.*)$/$1-$2/",
        "RULE:CN=(.*)/$1/",
        "RULE:(.*)/x$1/",
        "RULE:^O=.*$/o/ , ,DEFAULT,",
        "RULE:^O=.*$//"
      })
  void namesAreThoseOfKafka(String rules) {
    for (String subject : SUBJECTS) {
      assertEquals(
          kafkas(rules, subject),
          new PrincipalRules(rules, "rules").principalOf(subject).map(Principal::name),
          subject);
    }
  }

  private static Optional<String> kafkas(String rules, String subject) {
    try {
      return Optional.of(new SslPrincipalMapper(rules).getName(subject));
    } catch (IOException noRule) {
      return Optional.empty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "default", "RULE:a/b", "RULE:a/b/X", "DEFAULT,RULE:(/b/"})
  void otherTextsAreRefused(String rules) {
    String message =
        assertThrows(TlsException.class, () -> new PrincipalRules(rules, "rules")).getMessage();
    assertTrue(message.startsWith(rules.startsWith("DEFAULT") ? "rule 2 " : "rule 1 "), message);
  }
}
