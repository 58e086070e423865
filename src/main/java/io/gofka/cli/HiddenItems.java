package io.gofka.cli;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.doctor.cluster.HiddenTopics;
import io.smallrye.mutiny.Uni;
import java.util.List;

/**
 * Warns below a table that brokers may have left out what the user may not describe. Lists for
 * scripts have no warning, because each refused question is a line in a broker's log.
 */
public final class HiddenItems {
  private static final String GROUPS =
      "Groups may be missing: without Describe on the cluster, the list has only the groups that"
          + " the user may describe.";

  private HiddenItems() {}

  public static void warnOfTopics(ClientConnection connection, Gofka kafka) {
    warn(connection, HiddenTopics.gaps(Tools.of(kafka)));
  }

  public static void warnOfGroups(ClientConnection connection, Gofka kafka) {
    warn(
        connection,
        Tools.of(kafka)
            .acls()
            .requireDescribeOnCluster()
            .replaceWith(List.<String>of())
            .onFailure(GofkaException.AccessDenied.class)
            .recoverWithItem(List.of(GROUPS)));
  }

  /** After a fault, the question could wait for the missing broker. */
  private static void warn(ClientConnection connection, Uni<List<String>> warnings) {
    if (connection.json() || !connection.isComplete()) {
      return;
    }
    try {
      connection.await(warnings).forEach(connection::warn);
    } catch (GofkaException untold) {
      // As without an authorizer. The list is of use all the same.
    }
  }
}
