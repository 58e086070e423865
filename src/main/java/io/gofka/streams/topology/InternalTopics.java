package io.gofka.streams.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The names of the topics that an application makes for itself. */
public final class InternalTopics {
  /** The names that an application can have. */
  public static final Pattern APPLICATION =
      Pattern.compile("[a-zA-Z0-9_-]++(?:\\.[a-zA-Z0-9_-]++)*+");

  /** Ends the name of the state in which records of a repartition topic wait for a join. */
  static final String WAITING = ".waiting";

  private InternalTopics() {}

  /** Its identity, its versions and the status of its instances. */
  public static String streams(String application) {
    return application + ".streams";
  }

  /** The counts of late and skipped records. A reset deletes it, so its name is no common word. */
  public static String dropCounts(String application) {
    return application + ".dropcounts";
  }

  public static String queries(String application) {
    return application + ".queries";
  }

  /**
   * The state of a table has its topic's name, which may have dots. So {@code a.b.c.changelog}
   * belongs to the application {@code a}, and the application {@code a.b} needs another form.
   */
  private static String ofState(String application, String name, String kind) {
    return application.contains(".")
        ? application + "." + name.replace('.', '-') + "-" + kind
        : application + "." + name + "." + kind;
  }

  static String changelog(String application, String name) {
    return ofState(application, name, "changelog");
  }

  static String repartition(String application, String name) {
    return application + "." + name + ".repartition";
  }

  static String requests(String application, String name) {
    return application + "." + name + ".requests";
  }

  static String answers(String application, String name) {
    return application + "." + name + ".answers";
  }

  static String subscriptions(String application, String name) {
    return application + "." + name + ".subscriptions";
  }

  /** See {@link Fill}. The topic's existence starts a fill, so its name ends in no common word. */
  public static String fill(String application, String name) {
    return ofState(application, name, "fillstate");
  }

  /** For the tasks of the right table in a join by a foreign key. */
  static String rightFill(String application, String name) {
    return ofState(application, name, "rightfillstate");
  }

  /** The topics of a name, with the topics that only an upgrade creates. */
  public static List<String> withFill(String application, Graph.Name name) {
    List<String> topics = new ArrayList<>(of(application, name));
    if (name.kind().canBeFilled()) {
      topics.add(fill(application, name.name()));
    }
    if (name.kind() == NameKind.FOREIGN_KEY_JOIN) {
      topics.add(rightFill(application, name.name()));
    }
    return topics;
  }

  /** Whether an internal topic has state. */
  public static boolean isChangelog(String topic) {
    return topic.endsWith("changelog")
        || topic.endsWith(".subscriptions")
        || topic.endsWith("fillstate");
  }

  /** All that belong to a name. */
  public static List<String> of(String application, Graph.Name name) {
    List<String> topics = new ArrayList<>();
    if (name.kind().isRepartitioning()) {
      topics.add(repartition(application, name.name()));
    }
    if (name.kind() == NameKind.FOREIGN_KEY_JOIN) {
      topics.addAll(
          List.of(
              requests(application, name.name()),
              subscriptions(application, name.name()),
              answers(application, name.name())));
    }
    if (name.kind().hasChangelog()) {
      topics.add(changelog(application, name.name()));
    }
    return topics;
  }

  /** The changelogs that a name has only where its records wait for a join. */
  public static List<String> waitingOf(String application, Graph.Name name) {
    List<String> parts =
        name.kind() == NameKind.FOREIGN_KEY_JOIN
            ? List.of(".requests", ".answers")
            : name.kind().isRepartitioning() ? List.of("") : List.of();
    return parts.stream()
        .map(part -> changelog(application, name.name() + part + WAITING))
        .toList();
  }
}
