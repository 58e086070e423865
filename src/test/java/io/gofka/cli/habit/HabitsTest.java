package io.gofka.cli.habit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What users of rpk, kcat, kubectl and Kafka's scripts type. {@code HERE} is the node's address.
 */
@InLongRuns
class HabitsTest {
  @RegisterExtension static final TestNode NODE = TestNode.inMemory();

  @BeforeAll
  static void createTopic() {
    gofka(0, "topics create orders");
  }

  @AfterEach
  void topicIsUntouched() throws Exception {
    var topics = NODE.admin().describeTopics(List.of("orders")).allTopicNames().get();
    assertEquals(1, topics.get("orders").partitions().size());
  }

  /** Returns the standard error and the standard output. */
  @CanIgnoreReturnValue
  private static String gofka(int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    String all = (line.contains("HERE") ? line : line + " -b HERE").replace("HERE", NODE.address());
    assertEquals(exitCode, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
    return (calls.err + "" + calls.out).replace(" -b " + NODE.address(), "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          topics ls                                             | topics list
          topic list --brokers HERE                             | topics list
          -b HERE topics -o json                                | topics --json
          get topics -o name                                    | topics --names
          describe topic/orders                                 | topics describe orders
          kafka-topics.sh --bootstrap-server HERE --describe --topic orders | topics describe orders
          list-groups                                           | groups list
          user --list                                           | users list
          broker info                                           | brokers
          mirror list                                           | mirror
          configs get -t orders                                 | configs topic orders
          topic delete --help                                   | topics delete --help
          """)
  void harmlessHabitRunsTheCommandThatMeansTheSame(String habit, String command) {
    assertEquals(gofka(0, command), gofka(0, habit));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          1 | topics rm orders                   | There is no topic 'rm'; did you mean 'gofka topics delete orders'?
          1 | topics status                      | There is no topic 'status'; did you mean 'gofka topics list'?
          1 | topics wipe orders                 | There is no topic 'wipe'; 'gofka topics' lists the topics, and 'gofka topics --help' the commands
          1 | groups lag                         | There is no group 'lag'; did you mean 'gofka groups --lag'?
          2 | topic delete orders --yes          | There is no command 'gofka topic'; did you mean 'gofka topics delete orders --yes'?
          2 | delete topic orders -y             | There is no command 'gofka delete'; did you mean 'gofka topics delete orders -y'?
          2 | topics -t delete orders --yes      | Unknown option: '-t'; did you mean 'gofka topics delete orders --yes'?
          2 | topics alter orders --partitions 6 | There is no command 'gofka topics alter'; did you mean 'gofka topics add-partitions orders --partitions 6'?
          2 | topics --alter --topic orders --config a=b | Unknown option: '--config'; did you mean 'gofka configs set topic orders a=b'?
          2 | topic add-partitions orders --num 3 | Unknown option: '--num'; write --partitions N, with the new total number
          2 | -C -t orders -o -5 -f %s           | Unknown option: '-C'; did you mean 'gofka consume orders --last 5 --format %s'?
          2 | get messages orders                | There is no command 'gofka get'; did you mean 'gofka consume orders'?
          2 | delete server                      | There is no command 'gofka delete'
          2 | groups delete g --offsets          | Unknown option: '--offsets'
          2 | acl --remove --allow-principal a --topic t | There is no command 'gofka acl'; did you mean 'gofka acls remove --allow a --topic t'?
          2 | config set broker 1 ssl.key.password=a | There is no command 'gofka config'; did you mean 'gofka configs set' with your options and values?
          2 | -C -t orders -o beginning -e       | Unknown option: '-C'; did you mean 'gofka consume orders --from earliest -e'?
          2 | auth can-i read orders             | There is no command 'gofka auth'; 'gofka acls check' says what a user may do
          2 | groups --format yaml               | Unknown option: '--format'; the output is text, or JSON with --json
          2 | subscribe orders                   | There is no command 'gofka subscribe'; did you mean 'gofka consume orders'?
          2 | publish orders                     | There is no command 'gofka publish'; did you mean 'gofka produce orders'?
          2 | produce orders -o json             | Unknown option: '-o'; did you mean 'gofka produce orders --json'?
          2 | topic consume orders -g billing -e | There is no command 'gofka topic'; did you mean 'gofka consume orders -g billing -e'?
          2 | topics status -o json              | There is no command 'gofka topics status'; did you mean 'gofka topics list --json'?
          2 | get topics -n kafka                | Unknown option: '-n'; Kafka has no namespaces, and --profile chooses a cluster
          2 | topics -q                          | Unknown option: '-q'
          2 | topics --nodes 3                   | Unknown option: '--nodes'
          2 | topics create a 3                  | '3' would be a further topic; a number needs --partitions or --replicas before it
          2 | perf produce orders -X group.id=a  | group.id can't be set for a measurement: leave it out
          """)
  void otherHabitsOnlyGetAHint(int exitCode, String habit, String told) {
    assertEquals(told, gofka(exitCode, habit).lines().findFirst().orElseThrow());
  }

  @Test
  void settingOfTheNodeIsNotTakenInSilence() {
    String told = gofka(0, "configs set broker all http.rest_proxy_confluent_keys=true");
    assertTrue(told.contains("belongs into its configuration file"), told);
  }

  @Test
  void argumentFileDoesNotMakeAHabitDelete(@TempDir Path folder) throws Exception {
    gofka(2, "topic @" + Files.writeString(folder.resolve("words"), "delete orders --yes"));
  }

  @Test
  void topicWithTheNameOfAVerbIsDescribed() {
    gofka(0, "topics create ls rm");
    assertEquals(gofka(0, "topics describe ls"), gofka(0, "topics ls"));
    assertEquals(gofka(0, "topics describe rm orders"), gofka(0, "topics rm orders"));
    gofka(0, "topics delete ls rm --yes");
  }

  @Test
  void severalTopicsAreCreatedUntilAFailure() {
    gofka(2, "topics create first a=b");
    String told = gofka(1, "topics create first second orders last");
    assertTrue(told.contains("'first' is created") && told.contains("'second' is created"), told);
    assertFalse(gofka(0, "topics --names").contains("last"));
  }

  @ParameterizedTest
  @CsvSource({
    "1, topics create sized -c retention.bytes=10XB, KiB",
    "1, configs set topic orders retention.ms=10x, 1h30m",
    "2, quotas set user=a producer_byte_rate=10XB, KiB",
    "2, cluster balance --throttle 10XB, MiB"
  })
  void wrongUnitIsAnsweredWithTheRightUnits(int exitCode, String line, String unit) {
    String told = gofka(exitCode, line);
    assertTrue(told.contains(unit), told);
  }
}
