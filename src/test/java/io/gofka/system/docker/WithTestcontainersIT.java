package io.gofka.system.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Java;
import io.gofka.system.process.MavenJars;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Starts the image with the three Kafka classes of Testcontainers, in a program of its own. */
@Needs(Need.CONTAINERS)
@InLongRuns
class WithTestcontainersIT {

  @Test
  void eachKafkaClassStartsTheImage() throws IOException {
    startsTheImage("org.testcontainers:testcontainers-kafka:2.0.5");
  }

  @Test
  void eachKafkaClassOfVersionOneStartsTheImage() throws IOException {
    startsTheImage("org.testcontainers:kafka:1.21.4");
  }

  private static void startsTheImage(String artifact) throws IOException {
    String client = "org.apache.kafka:kafka-clients:4.4.0";
    String classPath = MavenJars.classPath(artifact, client, "org.slf4j:slf4j-simple:1.7.36");
    try (ContainerEngine engine = ContainerEngine.start()) {
      String program = PodmanHost.SCRIPTS + "/WithTestcontainers.java";
      List<String> command = Java.onClassPath(classPath, "256m", program, List.of(engine.image()));
      Map<String, String> variables = new HashMap<>(engine.api());
      variables.put("TESTCONTAINERS_HOST_OVERRIDE", "127.0.0.1");
      // Both would download an image.
      variables.put("TESTCONTAINERS_RYUK_DISABLED", "true");
      variables.put("TESTCONTAINERS_CHECKS_DISABLE", "true");
      // The user's own file of settings may name another engine.
      variables.put("JDK_JAVA_OPTIONS", "'-Duser.home=" + TestFolders.create("home") + "'");
      assertEquals(
          List.of(
              "KafkaContainer", "orders", "ConfluentKafkaContainer", "containers.KafkaContainer"),
          engine.outputOnHost(variables, command).lines().toList());
    }
  }
}
