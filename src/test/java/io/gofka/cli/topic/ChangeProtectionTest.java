package io.gofka.cli.topic;

import static io.gofka.common.ProtectionRule.PROTECTED_PATTERN;
import static io.gofka.common.ProtectionRule.UNPROTECTED_PATTERN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.cli.StandardStreams;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@InLongRuns
class ChangeProtectionTest {
  private static final String SET = "configs set broker all ";

  @RegisterExtension static final TestNode NODE = TestNode.inMemory();

  /** Returns the standard output and the standard error. */
  @CanIgnoreReturnValue
  private static String gofka(int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    String all = line + " --timeout 600 -b " + NODE.address();
    assertEquals(exitCode, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
    return calls.out + "" + calls.err;
  }

  private static void create(String... names) throws Exception {
    var topics = List.of(names).stream().map(it -> new NewTopic(it, 1, (short) 1)).toList();
    NODE.admin().createTopics(topics).all().get();
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private static List<String> protectedTopics() {
    return new JsonObject(gofka(0, "topics --json"))
        .getJsonArray("topics").stream()
            .map(JsonObject.class::cast)
            .filter(it -> it.getBoolean("protected"))
            .map(it -> it.getString("topic"))
            .toList();
  }

  @AfterEach
  void endTheProtection() {
    gofka(0, SET + PROTECTED_PATTERN + "=none " + UNPROTECTED_PATTERN + "=none");
    gofka(0, "configs unset broker all " + PROTECTED_PATTERN + " " + UNPROTECTED_PATTERN);
  }

  @Test
  void changeOfAPatternNamesTheTopicsThatLoseTheirProtection() throws Exception {
    create("customers", "part");
    assertFalse(gofka(0, SET + PROTECTED_PATTERN + "=customers").contains("Warning"));

    assertHas("Topic customers loses its protection.", gofka(0, SET + PROTECTED_PATTERN + "=part"));
    assertFalse(gofka(0, SET + PROTECTED_PATTERN + "=part|customers").contains("Warning"));
    assertHas("Topic part loses its protection.", gofka(0, SET + UNPROTECTED_PATTERN + "=p.*"));
    assertHas(
        "Topics customers, part lose their protection.",
        gofka(0, "configs unset broker all " + PROTECTED_PATTERN));
  }

  @Test
  void singleTopicsAreAddedAndRemovedAndShown() throws Exception {
    create("a.b", "a-b", "c");

    assertEquals("Topic 'a.b' is protected.", gofka(0, "topics protect a.b").strip());
    gofka(0, "topics protect c c");
    assertEquals(List.of("a.b", "c"), protectedTopics());
    assertHas("is protected", gofka(1, "topics delete a.b --yes"));
    assertEquals(StandardStreams.isShown(), gofka(0, "topics").contains("ok, protected"));
    assertHas("0 B, protected", gofka(0, "topics a.b"));
    assertFalse(gofka(0, "topics a-b").contains("protected"));

    assertEquals("Topic 'a.b' is not protected.", gofka(0, "topics unprotect a.b").strip());
    assertEquals(List.of("c"), protectedTopics());
    gofka(0, "topics delete a.b --yes");
    gofka(0, "topics unprotect c");
    assertFalse(gofka(0, "configs broker all").contains("protected.pattern"));
  }

  @Test
  void topicOfAWiderPatternIsAnExceptionUntilItIsProtectedAgain() throws Exception {
    create("shop.in", "shop.out");
    gofka(0, SET + PROTECTED_PATTERN + "=shop[.].*");
    String settings = gofka(0, "configs broker all");

    assertHas(
        "exception until you run 'gofka topics protect shop.in",
        gofka(0, "topics unprotect shop.in"));
    assertEquals(List.of("shop.out"), protectedTopics());
    gofka(0, "topics delete shop.in --yes");

    gofka(0, "topics protect shop.in");
    assertEquals(settings, gofka(0, "configs broker all"));
  }

  @Test
  void protectionThatWouldHaveNoEffectIsRefusedWhole() throws Exception {
    create("plain", "lifted", "app-x-repartition");
    gofka(0, SET + UNPROTECTED_PATTERN + "=lift.*");

    assertHas("did you mean 'plain'?", gofka(1, "topics protect plain plian"));
    assertHas("=lift.* lifts its protection", gofka(1, "topics protect plain lifted"));
    assertHas("Streams application", gofka(1, "topics protect plain app-x-repartition"));
    gofka(0, SET + PROTECTED_PATTERN + "=" + "x".repeat(999));
    assertHas("a wider pattern", gofka(1, "topics protect plain"));
    assertEquals(List.of(), protectedTopics());
  }

  @Test
  void changesAtTheSameTimeAllTakeEffect() throws Exception {
    List<String> names = IntStream.range(0, 6).mapToObj(i -> "same" + i).toList();
    create(names.toArray(String[]::new));

    names.stream()
        .map(
            name ->
                CompletableFuture.runAsync(
                    () -> gofka(0, "topics protect " + name), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);

    assertEquals(names, protectedTopics());
  }

  @Test
  void topicWithTheNameOfTheCommandIsDescribed() throws Exception {
    create("other");
    assertHas("Name the topics", gofka(2, "topics protect"));
    create("protect");

    assertEquals(gofka(0, "topics describe protect"), gofka(0, "topics protect"));
    String both = gofka(0, "topics protect other");
    assertHas(gofka(0, "topics describe protect other"), both);
    assertHas("Nothing has been changed", both);
    assertEquals(List.of(), protectedTopics());

    gofka(0, "topics protect other --yes");
    assertEquals(List.of("other"), protectedTopics());
    gofka(0, "topics delete protect --yes");
  }
}
