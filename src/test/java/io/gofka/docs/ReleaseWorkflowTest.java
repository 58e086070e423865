package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** The jobs of a release wait for each other as CONTRIBUTING.md says. */
class ReleaseWorkflowTest {
  @ParameterizedTest
  @CsvSource({"publish, false", "libraries, false", "npm, true", "wheels, true"})
  void failedPlatformHoldsBackOnlyThePackages(String job, boolean isHeldBack) throws IOException {
    Set<String> awaited = awaitedBy(job);
    assertEquals(isHeldBack, awaited.contains("packages"), awaited::toString);
    assertTrue(awaited.contains("test"), awaited::toString);
  }

  private static Set<String> awaitedBy(String job) throws IOException {
    Map<String, Map<String, Map<String, Object>>> workflow =
        new Yaml().load(Files.readString(Path.of(".github/workflows/release.yml")));
    Object needs = workflow.get("jobs").get(job).getOrDefault("needs", List.of());
    Set<String> awaited = new HashSet<>();
    for (Object needed : needs instanceof List<?> several ? several : List.of(needs)) {
      awaited.add(needed.toString());
      awaited.addAll(awaitedBy(needed.toString()));
    }
    return awaited;
  }
}
