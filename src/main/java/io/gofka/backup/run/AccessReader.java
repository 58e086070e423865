package io.gofka.backup.run;

import io.gofka.client.GofkaException;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Ownership;
import io.gofka.tools.clusterfile.apply.Applier;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads each kind of a point's cluster file by itself, so that a failure costs only that kind. */
final class AccessReader {
  private static final String ALL = "*";

  private final Tools tools;
  private final AccessFile file = new AccessFile();

  private AccessReader(Tools tools) {
    this.tools = tools;
  }

  static SavedAccess read(Tools tools) {
    var reader = new AccessReader(tools);
    reader.read(Kind.GROUPS, reader::readGroups);
    reader.read(Kind.USER_GROUPS, reader::readUserGroups);
    reader.read(Kind.ACLS, reader::readAcls);
    reader.read(Kind.QUOTAS, reader::readQuotas);
    return reader.file.finish();
  }

  private void read(Kind kind, Runnable reading) {
    try {
      reading.run();
    } catch (GofkaException failure) {
      file.onUnreadable(kind, failure.getMessage());
    }
  }

  private ClusterState state(Kind kind) {
    var everything = ClusterFile.owning(new Ownership(Map.of(kind, List.of(ALL))));
    return new Applier(tools, Optional::empty, everything).state();
  }

  private void readGroups() {
    ClusterState state = state(Kind.GROUPS);
    state.groups().forEach(file::addGroup);
    for (ClusterState.Gap gap : state.gaps()) {
      String name = gap.name().orElse(ALL);
      if (name.equals(ALL) && state.groups().isEmpty()) {
        file.onUnreadable(Kind.GROUPS, gap.reason());
      } else {
        file.leaveOut(Kind.GROUPS, "group " + name, gap.reason());
      }
    }
  }

  private void readUserGroups() {
    ClusterState state = state(Kind.USER_GROUPS);
    state.userGroups().ifPresent(groups -> groups.forEach(file::addUserGroup));
    state.gaps().forEach(gap -> file.onUnreadable(Kind.USER_GROUPS, gap.reason()));
  }

  /** An ACL of an unknown kind is a gap, too, but the state has all other ACLs then. */
  private void readAcls() {
    ClusterState state = state(Kind.ACLS);
    state
        .acls()
        .ifPresentOrElse(
            acls -> acls.forEach(file::addAcl),
            () -> state.gaps().forEach(gap -> file.onUnreadable(Kind.ACLS, gap.reason())));
  }

  /** A state has the quotas by their text, which two odd names may share. */
  private void readQuotas() {
    tools.quotas().list().await().indefinitely().forEach(file::addQuota);
  }
}
