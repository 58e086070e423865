package io.gofka.system.docker;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;

/** A container of a {@link ContainerEngine}, which also removes it. */
public record Container(ContainerEngine engine, String name) {

  /** Runs a line of bash in the container. */
  public ForkedProcess.Result exec(String line) {
    return engine.call("exec", name, "bash", "-c", "set -o pipefail; " + line);
  }

  /** The output of a line of bash that must succeed. */
  public String output(String line) {
    return ContainerEngine.succeeded(line, exec(line));
  }

  /** What the container has written to its standard output and error. */
  public String log() {
    return engine.call("logs", name).all();
  }

  /** A field of {@code docker inspect}, such as {@code .State.ExitCode}. */
  public String inspect(String field) {
    return engine.output("container", "inspect", "--format", "{{" + field + "}}", name);
  }

  public boolean isRunning() {
    return inspect(".State.Running").equals("true");
  }

  /** Waits until the engine calls the container healthy by the health check that it has. */
  public Container awaitHealthy() {
    Await.slowlyUntil(
        () -> name + " is healthy:\n" + log(),
        () -> {
          boolean healthy = engine.isHealthy(name);
          if (!healthy && !isRunning()) {
            throw new AssertionError(name + " has ended:\n" + log());
          }
          return healthy;
        });
    return this;
  }

  /** Sends SIGTERM, waits for the end, and returns the exit code. */
  public int stop() {
    engine.output("stop", "-t", "" + Hang.LIMIT.toSeconds(), name);
    return Integer.parseInt(inspect(".State.ExitCode"));
  }

  /** Sends SIGKILL, and waits for the end. */
  public void kill() {
    engine.output("kill", name);
    engine.output("wait", name);
  }

  /** Starts the container again. */
  public Container start() {
    engine.output("start", name);
    return this;
  }

  public void remove() {
    engine.output("rm", "--force", name);
  }
}
