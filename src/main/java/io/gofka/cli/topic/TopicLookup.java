package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.ProgramFile;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.client.TopicDescription;
import io.gofka.common.ErrorCode;
import io.gofka.common.ShellCommand;
import io.gofka.common.SimilarName;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the topic that a command is about. A misspelt name is told at once, with the one that was
 * probably meant, instead of a new topic or an endless wait.
 */
public final class TopicLookup {
  private static final String UNKNOWN = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.toString();

  private TopicLookup() {}

  /**
   * @throws GofkaException.Refused when there is no such topic
   */
  public static TopicDescription find(ClientConnection connection, Gofka kafka, String name) {
    return find(connection, kafka, name, Set.of());
  }

  /**
   * @param commands what could stand there instead of the name
   */
  static TopicDescription find(
      ClientConnection connection, Gofka kafka, String name, Set<String> commands) {
    return findIfExists(connection, kafka, name)
        .orElseThrow(() -> refused(missing(name, names(connection, kafka), commands)));
  }

  /** The same for a topic that nobody wants to create. */
  static void findExisting(ClientConnection connection, Gofka kafka, String name) {
    if (findIfExists(connection, kafka, name).isEmpty()) {
      throw refused(missingToDelete(name, names(connection, kafka)));
    }
  }

  private static List<String> names(ClientConnection connection, Gofka kafka) {
    return connection.await(kafka.admin().topics()).stream().map(TopicDescription::name).toList();
  }

  private static GofkaException.Refused refused(String message) {
    return new GofkaException.Refused(message, UNKNOWN);
  }

  public static Optional<TopicDescription> findIfExists(
      ClientConnection connection, Gofka kafka, String name) {
    Topic.ofStrings(name); // Explains names that no topic can have.
    try {
      return Optional.of(connection.await(kafka.admin().topic(name)));
    } catch (GofkaException failure) {
      if (failure.code().filter(UNKNOWN::equals).isPresent()) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /** Says that a topic isn't there, and what to write instead. */
  static String missing(String name, List<String> names, Set<String> commands) {
    return missing(
        name,
        SimilarName.among(names, name)
            .or(
                () ->
                    SimilarName.among(commands, name)
                        .map(near -> ShellCommand.of("gofka topics %s", near).toString())),
        commands.isEmpty()
            ? "create it with " + ProgramFile.call("topics create %s", name)
            : ProgramFile.call("topics")
                + " lists the topics, and "
                + ProgramFile.call("topics --help")
                + " the commands");
  }

  static String missingToDelete(String name, List<String> names) {
    return missing(name, SimilarName.among(names, name), ProgramFile.call("topics") + " lists all");
  }

  private static String missing(String name, Optional<String> similar, String otherwise) {
    return "There is no topic '"
        + name
        + "'; "
        + similar.map(near -> "did you mean '" + near + "'?").orElse(otherwise);
  }
}
