package io.gofka.system.dependency;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.docs.ShellExamples;
import io.gofka.support.InLongRuns;
import io.gofka.system.Shell;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * A user copies {@code examples/streams} to a folder outside the checkout, builds it with Maven,
 * and follows its README.
 */
@InLongRuns
class StreamsExampleIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("streams-example"));

  @Test
  void exampleIsBuiltAndGivesTheResultsOfItsReadme(@TempDir Path folder) throws IOException {
    var project = new ExampleProject("streams", folder);
    project.build(3);
    Shell shell = new Shell(FIXTURE.bootstrap());

    shell.out(project.step("gofka topics create").commands());
    try (ForkedProcess application =
        project.start(Map.of("GOFKA_BOOTSTRAP", FIXTURE.bootstrap()))) {
      shell.out(project.step("gofka produce orders").commands());
      ShellExamples reading = project.step("gofka consume");
      assertEquals(reading.output(), shell.out(reading.commands()), application::err);

      ExampleProject.assertStopsWithoutWarnings(application);
    }
  }
}
