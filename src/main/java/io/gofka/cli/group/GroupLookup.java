package io.gofka.cli.group;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.ProgramFile;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDetails;
import io.gofka.common.ErrorCode;
import io.gofka.common.ShellCommand;
import io.gofka.common.SimilarName;
import io.gofka.tools.admin.Tools;
import java.util.List;
import java.util.Set;

/** Finds the group that a command is about, or the one that was probably meant. */
final class GroupLookup {
  private static final String UNKNOWN = ErrorCode.GROUP_ID_NOT_FOUND.toString();

  private GroupLookup() {}

  /**
   * @throws GofkaException.Refused when there is no such group
   */
  static GroupDetails find(ClientConnection connection, Gofka kafka, String name) {
    return find(connection, kafka, name, Set.of());
  }

  /**
   * @param commands what could stand there instead of the name
   */
  static GroupDetails find(
      ClientConnection connection, Gofka kafka, String name, Set<String> commands) {
    try {
      return connection.await(kafka.admin().groupDetails(name));
    } catch (GofkaException failure) {
      if (!failure.code().filter(UNKNOWN::equals).isPresent()) {
        throw failure;
      }
      List<String> names =
          connection.await(Tools.of(kafka).groups().list()).value().stream()
              .map(GroupDetails::name)
              .toList();
      throw new GofkaException.Refused(
          "There is no group '"
              + name
              + "'"
              + SimilarName.among(names, name)
                  .or(
                      () ->
                          SimilarName.among(commands, name)
                              .map(near -> ShellCommand.of("gofka groups %s", near).toString()))
                  .map(near -> "; did you mean '" + near + "'?")
                  .orElse("; " + ProgramFile.call("groups") + " lists all"),
          UNKNOWN);
    }
  }
}
