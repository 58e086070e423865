package io.gofka.cli.config;

import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import org.junit.jupiter.api.extension.RegisterExtension;

@InLongRuns
class LossWarningsTest extends LossScenario {
  @RegisterExtension
  static final TestNode NODE =
      TestNode.inMemory()
          .with("kafka.log.initial.task.delay.ms", "1d")
          .with("kafka.log.retention.check.interval.ms", "1d");

  @Override
  protected String address() {
    return NODE.address();
  }
}
