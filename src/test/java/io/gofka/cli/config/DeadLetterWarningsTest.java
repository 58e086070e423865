package io.gofka.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@InCi
class DeadLetterWarningsTest {
  private static final String TOPIC = "errors.deadletterqueue.topic.name";
  private static final String COPY = "errors.deadletterqueue.copy.record.enable";

  @RegisterExtension static final TestNode NODE = TestNode.inMemory();

  private static String warnings(String verb, String setting) {
    CommandLineCalls calls = new CommandLineCalls();
    var words =
        List.of("configs", verb, "group", "jobs", setting, "--timeout=600", "-b", NODE.address());
    assertEquals(0, calls.run(words), calls.err::toString);
    return calls.err.toString();
  }

  @Test
  void changesThatEmptyOrDropDeadLettersGetAWarning() {
    assertTrue(warnings("set", TOPIC + "=dlq.a").contains("set " + COPY + "=true"));
    assertEquals("", warnings("set", COPY + "=true"));
    assertEquals("", warnings("set", TOPIC + "=dlq.b"));
    assertTrue(warnings("unset", COPY).contains("will lack the key, value and headers"));
    assertTrue(warnings("unset", TOPIC).contains("are dropped without them"));
    assertEquals("", warnings("set", COPY + "=false"));
  }
}
