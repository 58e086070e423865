package io.gofka.common.kerberos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.junit.jupiter.api.Test;

/** Kafka's own {@link KerberosShortNamer} judges the rules. */
class KerberosRulesTest {
  private static final String REALM = "SHOP.TEST";

  private static final List<String> PRINCIPALS =
      List.of(
          "ann@SHOP.TEST",
          "Ann.Banana@SHOP.TEST",
          "ann@shop.test",
          "ann@OTHER.TEST",
          "app/host.shop.test@SHOP.TEST",
          "APP/admin@OTHER.TEST",
          "app/@SHOP.TEST",
          "a/b/c@SHOP.TEST",
          "HOST$@SHOP.TEST",
          "a$1\\n@SHOP.TEST",
          "ann\\@mail.test@SHOP.TEST",
          "iİı@SHOP.TEST");

  @Test
  void everyCombinationOfARulesPartsMeansWhatItMeansInKafka() {
    List<String> rules =
        combinations(
            List.of("RULE:[1:", "RULE:[2:", "RULE:[0:", "RULE:[3:", "RULE:[:", "rule:[1:"),
            List.of("$1]", "$1@$0]", "$2-$1]", "x]", "$]", "$01$0]", "]", "$1"),
            List.of("", "(.*@SHOP\\.TEST)", "(ann)", "()", "((a|b).*)", "([)"),
            List.of("", "s/@.*//", "s/a/o/", "s/a/o/g", "s/(.)(.*)/$2$1/", "s/n/$3/", "s/a/o"),
            List.of("", "/", "L", "/L", "/U", "//L", "l"));
    int users = 0;
    for (String rule : rules) {
      users += compare(List.of(rule)) + compare(List.of(rule, "DEFAULT"));
    }
    assertTrue(users > 10_000, users + " users");
  }

  @Test
  void firstRuleThatAppliesDecidesAsInKafka() {
    List<String> rules =
        List.of(
            "DEFAULT",
            "DEFAULT/L",
            "RULE:[1:$1@$0](.*@OTHER\\.TEST)s/@.*/-other/",
            "RULE:[1:$1@$0]",
            "RULE:[2:$1;$2](APP;admin)s/;.*//L");
    for (String first : rules) {
      for (String second : rules) {
        compare(List.of(first, second));
      }
    }
    compare(List.of());
    assertEquals(
        Optional.of("ann-other"),
        new KerberosRules(List.of(rules.get(0), rules.get(2))).userOf("ann@OTHER.TEST", REALM));
  }

  @SafeVarargs
  private static List<String> combinations(List<String>... parts) {
    List<String> all = List.of("");
    for (List<String> choices : parts) {
      List<String> longer = new ArrayList<>();
      all.forEach(start -> choices.forEach(choice -> longer.add(start + choice)));
      all = longer;
    }
    return all;
  }

  /** Returns how many principals have got a user. */
  private static int compare(List<String> texts) {
    var kafka = unlessRefused(() -> KerberosShortNamer.fromUnparsedRules(REALM, texts));
    var ours = unlessRefused(() -> new KerberosRules(texts));
    assertEquals(kafka.isPresent(), ours.isPresent(), texts::toString);
    int users = 0;
    for (String principal : kafka.isPresent() ? PRINCIPALS : List.<String>of()) {
      Optional<String> user = ours.get().userOf(principal, REALM);
      assertEquals(userOf(kafka.get(), principal), user, () -> texts + " for " + principal);
      users += user.isPresent() ? 1 : 0;
    }
    return users;
  }

  private static <T> Optional<T> unlessRefused(Supplier<T> rules) {
    try {
      return Optional.of(rules.get());
    } catch (IllegalArgumentException refused) {
      return Optional.empty();
    }
  }

  /** Kafka admits a user with an empty name, which Gofka refuses. */
  private static Optional<String> userOf(KerberosShortNamer kafka, String principal) {
    try {
      return Optional.of(kafka.shortName(KerberosName.parse(principal)))
          .filter(it -> !it.isEmpty());
    } catch (IOException | RuntimeException refused) {
      return Optional.empty();
    }
  }
}
