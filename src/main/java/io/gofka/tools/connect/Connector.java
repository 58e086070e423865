package io.gofka.tools.connect;

import static io.gofka.tools.connect.WorkerJson.text;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A connector as the workers tell it, without its secrets.
 *
 * @param type {@code source}, {@code sink} or {@code unknown}
 * @param instance the connector itself, which only creates the tasks
 */
public record Connector(
    String name,
    String type,
    SortedMap<String, String> settings,
    Instance instance,
    List<Instance> tasks) {
  public static final String CLASS = "connector.class";
  public static final String NAME = "name";

  /**
   * The connector itself, or a task.
   *
   * @param task its number; empty for the connector itself
   * @param state in Connect's words, such as {@code RUNNING}
   * @param worker its host and port; empty if there is none
   */
  public record Instance(
      Optional<Integer> task, String state, String worker, Optional<Failure> failure) {
    static Instance of(JsonObject json, ConnectorSecrets secrets) {
      String state = text(json, "state").isEmpty() ? "UNASSIGNED" : text(json, "state");
      return new Instance(
          json.getValue("id") instanceof Integer id ? Optional.of(id) : Optional.empty(),
          Failure.oneLine(state),
          Failure.oneLine(text(json, "worker_id")),
          state.equals("FAILED")
              ? Optional.of(Failure.of(secrets.hideIn(text(json, "trace"))))
              : Optional.empty());
    }

    /** {@code task 0}, or {@code the connector}. */
    public String title() {
      return task.map(id -> "task " + id).orElse("the connector");
    }

    boolean runs() {
      return state.equals("RUNNING");
    }

    private Instance withoutMessages() {
      return new Instance(task, state, worker, failure.map(Failure::withoutMessages));
    }
  }

  static Connector of(String name, String type, JsonObject status, ConnectorSecrets secrets) {
    return new Connector(
        name,
        type.equals("source") || type.equals("sink") ? type : "unknown",
        secrets.shown(),
        Instance.of(WorkerJson.object(status, "connector"), secrets),
        WorkerJson.objects(status.getValue("tasks")).stream()
            .map(task -> Instance.of(task, secrets))
            .toList());
  }

  /** The connector itself, and then its tasks. */
  public List<Instance> instances() {
    return Stream.concat(Stream.of(instance), tasks.stream()).toList();
  }

  public List<Instance> failed() {
    return instances().stream().filter(each -> each.failure().isPresent()).toList();
  }

  /** The simple name of its class. */
  String plugin() {
    String name = settings.getOrDefault(CLASS, "");
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** The consumer group of a sink. */
  public Optional<String> group() {
    return ofSink("consumer.override.group.id")
        .or(() -> Optional.of("connect-" + name).filter(any -> isSink()));
  }

  /** The topic for the records that a sink can't process. */
  Optional<String> deadLetters() {
    return ofSink("errors.deadletterqueue.topic.name");
  }

  /** The topics that a sink names; those of a pattern are known only once it has read them. */
  List<String> namedTopics() {
    return ofSink("topics").stream()
        .flatMap(list -> Stream.of(list.split(",", -1)))
        .map(String::strip)
        .filter(topic -> !topic.isEmpty())
        .toList();
  }

  boolean isSink() {
    return type.equals("sink");
  }

  private Optional<String> ofSink(String setting) {
    return Optional.ofNullable(settings.get(setting))
        .map(String::strip)
        .filter(value -> isSink() && !value.isEmpty() && !ConnectorSecrets.isMasked(value));
  }

  Connector withoutMessages() {
    return new Connector(
        name,
        type,
        settings,
        instance.withoutMessages(),
        tasks.stream().map(Instance::withoutMessages).toList());
  }
}
