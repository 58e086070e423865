package io.gofka.system.docker;

import io.gofka.support.Need;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A project of Docker Compose under a name of its own, with the image of the jar under test. */
final class Compose implements AutoCloseable {
  private final ContainerEngine engine;
  private final List<String> files;
  private final Map<String, String> environment;

  Compose(ContainerEngine engine, String... files) throws IOException {
    this.engine = engine;
    this.files = List.of(files);
    environment = new HashMap<>(Map.of("GOFKA_VERSION", engine.image().split(":", 2)[1]));
    environment.put("COMPOSE_PROJECT_NAME", engine.name("compose"));
    environment.put("COMPOSE", Need.COMPOSE_PROGRAM.toString());
    environment.putAll(engine.api());
  }

  /** The output of a command of {@code docker compose} that must succeed. */
  String output(String... words) {
    List<String> command = new ArrayList<>(List.of(Need.COMPOSE_PROGRAM.toString()));
    files.forEach(file -> command.addAll(List.of("--file", file)));
    command.addAll(List.of(words));
    return engine.outputOnHost(environment, command);
  }

  /** Runs a target of the Makefile, for which the image counts as built. */
  void make(String... words) {
    engine.outputOnHost(
        environment,
        Stream.concat(Stream.of("make", "--assume-old=image"), Stream.of(words)).toList());
  }

  Container container(String service) {
    return new Container(engine, output("ps", "--all", "--quiet", service));
  }

  @Override
  public void close() {
    output("down", "--volumes", "--timeout=0");
  }
}
