package io.gofka.tools.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Seeds;
import io.gofka.support.ThreadWork;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectorSecretsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          pin | 1234 | (hidden)
          database.password | s3 | (hidden)
          aws.secret.access.key | s3 | (hidden)
          gcs.credentials.json | {} | (hidden)
          value.converter.basic.auth.user.info | ann:s3 | (hidden)
          consumer.override.sasl.jaas.config | Module required; | (hidden)
          connection.uri | mongodb://ann:s/3@x@db:1/shop | mongodb://(hidden)@db:1/shop
          connection.url | jdbc:pg://db/shop?password=s3&ssl=true | jdbc:pg://db/shop?password=(hidden)&ssl=true
          connection.url | jdbc:sqlserver://db;Password={s;3};a=b | jdbc:sqlserver://db;Password=(hidden);a=b
          connection.url | jdbc:sqlserver://db:1;password=P@ss&w;a=b | jdbc:sqlserver://(hidden);a=b
          connection.url | jdbc:pg://db/x?password=P@s;s&a=b | jdbc:pg://db/x?password=(hidden)&a=b
          url | https://me@corp.com:s3cret@jira/x | https://(hidden)@jira/x
          url | postgresql://user@server:pw@host | postgresql://(hidden)@host
          url | https://t0ken@host:443/x | https://(hidden)@host:443/x
          url | jdbc:sqlserver://db;password=ab cd;a=b | jdbc:sqlserver://db;password=(hidden);a=b
          url | jdbc:sqlserver://db;password=ab cd | jdbc:sqlserver://db;password=(hidden)
          url | jdbc:sqlserver://db; password=ab cd;a=b | jdbc:sqlserver://db; password=(hidden);a=b
          url | Server=x;Database Password  =  ab cd | Server=x;Database Password  =  (hidden)
          url | Password=ab cd;Server=x | Password=(hidden);Server=x
          url | jdbc:db2://host/db:password=ab cd; | jdbc:db2://host/db:password=(hidden);
          url | jdbc:pg://db/x?password=ab cd&a=b | jdbc:pg://db/x?password=(hidden)&a=b
          url | jdbc:sqlserver://db;password={a}}b;c};a=b | jdbc:sqlserver://db;password=(hidden);a=b
          url | Server=x;Password='a''b c';a=b | Server=x;Password=(hidden);a=b
          body | {"secret": "a\\"b c", "a": 1} | {"secret": (hidden), "a": 1}
          options | password=a;b user=ann | password=(hidden) user=ann
          options | password=${env:P} user=ann; | password=${env:P} user=ann;
          options | a=b; password=${env:P} user=ann | a=b; password=${env:P} user=ann
          url | Password=${env:P};Server=x | Password=${env:P};Server=x
          options | password=s3 url=a:${env:P}; | password=(hidden);
          options | password=abc token="x;y" | password=(hidden)
          options | password=abc sslpassword=x;y | password=(hidden)
          body | {"credentials": {"user": "ann", "pass": "s3"}} | {"credentials": (hidden)}
          body | {"credentials": {"a": {"b": 1}, "pass": "s3"}, "c": 2} | {"credentials": (hidden), "c": 2}
          body | {"credentials": {"a": {"b": 1}, "pass": "s3 | {"credentials": (hidden)
          connection.url | jdbc:oracle:thin:ann/s3@db:1 | jdbc:oracle:thin:(hidden)@db:1
          http.headers | Authorization: Bearer s3 | Authorization: (hidden)
          http.headers | Authorization: Token s3 | Authorization: (hidden)
          http.headers | Authorization:Splunk s3 Accept:a | Authorization:(hidden) Accept:a
          http.headers | Authorization=ApiKey s3 | Authorization=(hidden)
          url | db?password={ab}cd&u=1 | db?password=(hidden)&u=1
          url | db;password={a;b}c d;u=1 | db;password=(hidden);u=1
          options | password={noop}s3 user=ann | password=(hidden) user=ann
          options | password="a b"c user=ann | password=(hidden) user=ann
          body | {\\"password\\":\\"s3\\"} | {\\"password\\":(hidden)}
          body | {\\"token\\":\\"a\\\\\\" b\\",\\"c\\":1} | {\\"token\\":(hidden),\\"c\\":1}
          body | {'password': 's 3', 'a': 1} | {'password': (hidden), 'a': 1}
          body | {"apiKey": "s 3"} | {"apiKey": (hidden)}
          pem | a -----BEGIN PRIVATE KEY-----s3-----END PRIVATE KEY----- b | a (hidden) b
          database.password | ${file:/a:password} | ${file:/a:password}
          connection.url | jdbc:pg://db?password=${env:P} | jdbc:pg://db?password=${env:P}
          connection.url | jdbc:pg://db:5432/shop?ssl=true | jdbc:pg://db:5432/shop?ssl=true
          oauth.token.endpoint.url | https://login/a | https://login/a
          transforms.key.fields | id | id
          """)
  void settingIsShownWithoutItsSecret(String name, String value, String shown) {
    assertEquals(
        Map.of(name, shown), new ConnectorSecrets(Map.of(name, value), Set.of("pin")).shown());
  }

  /** Each part of a secret is {@code s3}. */
  record Syntax(String start, String separator, String end, List<String> pairs) {}

  private static List<Syntax> syntaxes() {
    List<String> anywhere =
        List.of(
            "user=ann",
            "password=s3",
            "secret=${env:P}",
            "token=\"s3;s3 s3&s3\"",
            "token=\"s3\\\"",
            "pwd='s3''s3; s3'",
            "pwd={s3}};s3 s3}",
            "pwd={s3; s3}s3",
            "credentials={a={b=s3}, c=s3}");
    Function<String, List<String>> with =
        pair -> Stream.concat(anywhere.stream(), Stream.of(pair)).toList();
    return List.of(
        new Syntax("", " ", "", with.apply("sslpassword=s3;s3")),
        new Syntax("", ";", ";", with.apply("Database Password=s3 s3")),
        new Syntax("db?", "&", "", with.apply("sig=s3;s3")),
        new Syntax(
            "{",
            ",",
            "}",
            List.of(
                "\"user\": \"ann\"",
                "\"token\":s3",
                "\"secret\": \"s3\\\"} s3\"",
                "\"credentials\": [\"s3\", \"s3]\", \"s3\"]",
                "\"credentials\": {\"a\": \"s3\\\"}\", \"b\": {\"c\": \"s3\"}}",
                "\"credentials\": {\n  \"a\": {\"b\": \"s3\"},\n  \"c\": \"s3\"\n}")));
  }

  @ParameterizedTest
  @MethodSource("syntaxes")
  void noSecretIsShownInAnyOrderOfPairs(Syntax syntax) {
    var random = new Random(Seeds.single(1));
    for (int i = 0; i < 500; i++) {
      String text =
          random
              .ints(1 + random.nextInt(5), 0, syntax.pairs().size())
              .mapToObj(syntax.pairs()::get)
              .collect(Collectors.joining(syntax.separator(), syntax.start(), syntax.end()));
      String shown = ConnectorSecrets.UNKNOWN.hideIn(text);
      assertFalse(shown.contains("s3"), () -> text + " is shown as " + shown);
    }
  }

  @Test
  void textWithVeryManySecretsLosesItsRest() {
    assertEquals(
        "token=(hidden)\n".repeat(200) + "token=(hidden)",
        ConnectorSecrets.UNKNOWN.hideIn("token=s3\n".repeat(1_000)));
  }

  @Test
  void longPeriodicSecretTakesLinearTime() {
    ThreadWork.assertGrowsLinearly(
        100_000,
        size -> {
          String secret = "a".repeat(size);
          var secrets = new ConnectorSecrets(Map.of("password", secret), Set.of());
          return () -> assertEquals("Refused (hidden)", secrets.hideIn("Refused " + secret));
        });
  }

  @Test
  void traceLosesTheSecretsOfTheSettingsInEachForm() {
    var secrets =
        new ConnectorSecrets(
            Map.of("pin", "a long pin/42", "password", "postgres", "url", "db://ann:s%403@db"),
            Set.of("pin"));
    assertEquals(
        "org.postgresql: (hidden), x(hidden), (hidden), (hidden), token=(hidden)",
        secrets.hideIn(
            "org.postgresql: postgres, xa long pin/42, a+long+pin%2F42, s@3, token=other"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:sqlserver://db;password=s3cret ;a=b",
        "Password=s3cret;Server=x",
        "password=s3cret user=ann;",
        "password=abc token=s3cret;"
      })
  void traceLosesAPasswordWithoutWhatFollowsItInTheSetting(String url) {
    var secrets = new ConnectorSecrets(Map.of("url", url), Set.of());
    assertEquals("Refused '(hidden)'", secrets.hideIn("Refused 's3cret'"));
  }

  @Test
  void causeIsTheRootOfTheTraceAndNotASuppressedException() {
    String trace =
        """
        org.a.ConnectException: Tolerance exceeded
        \tat a.B.c(B.java:1)
        Caused by: org.b.SqlException: No table
          Position: 13
        \tat a.B.c(B.java:2)
        \tSuppressed: org.c.Other: later
        \tCaused by: org.c.Deeper: later
        """;
    assertEquals("SqlException: No table Position: 13", Failure.of(trace).cause());
  }

  @Test
  void rootCauseOfJavaItselfIsToldWithTheExceptionThatNamesTheAddress() {
    String trace =
        "org.a.Outer: Failed\nCaused by: org.b.Sql: No connection to db:1\n\tat a.B.c(B.java:2)"
            + "\nCaused by: java.net.ConnectException: Connection refused\n\t... 3 more";
    assertEquals(
        "ConnectException: Connection refused; Sql: No connection to db:1",
        Failure.of(trace).cause());
  }

  @Test
  void hugeTraceIsBoundedAndKeepsItsEnd() {
    String trace = "a.B: " + "://x:password".repeat(20_000) + "\nCaused by: a.Root: the end";
    Failure failure = Failure.of(ConnectorSecrets.UNKNOWN.hideIn(trace));
    assertEquals("Root: the end", failure.cause());
    assertTrue(failure.trace().length() < 21_000 && failure.trace().endsWith("the end"));
  }
}
