package io.gofka.tools.clusterfile.plan;

import static io.gofka.tools.clusterfile.Problem.NO_LINE;
import static io.gofka.tools.clusterfile.plan.Change.Action.ALTER;
import static io.gofka.tools.clusterfile.plan.Change.Action.CREATE;
import static io.gofka.tools.clusterfile.plan.Change.Action.DELETE;

import io.gofka.common.Scram;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Quota;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFile.Limits;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Settings;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The part of the {@link Planner} for quotas, user groups, users and ACLs. */
final class AccessPlanner {
  private final ClusterFile file;
  private final ClusterState state;
  private final PlanRules rules;
  private final Steps steps;
  private final List<Change> joins = new ArrayList<>();
  private final List<Change> leaves = new ArrayList<>();
  private final List<Acl> newAcls = new ArrayList<>();
  private final List<Acl> oldAcls = new ArrayList<>();

  AccessPlanner(ClusterFile file, ClusterState state, PlanRules rules, Steps steps) {
    this.file = file;
    this.state = state;
    this.rules = rules;
    this.steps = steps;
  }

  void plan() {
    if (state.knows(Kind.QUOTAS)) {
      file.quotas().forEach(this::quota);
      state.quotas().forEach(this::maybeDeleteQuota);
    }
    if (state.knows(Kind.USER_GROUPS)) {
      userGroups();
    }
    if (state.knows(Kind.ACLS)) {
      acls();
    }
    planInSafeOrder();
  }

  /**
   * A change of members can give rights and take rights. So new ACLs that deny come before new
   * members, who come before new passwords. A member leaves after its password and the ACLs that
   * allow are gone. ACLs on the cluster come last, because they can lock out whoever applies the
   * plan.
   */
  private void planInSafeOrder() {
    Predicate<Acl> beforeJoins = acl -> !joins.isEmpty() && !acl.allows() && !isOnCluster(acl);
    Predicate<Acl> beforeLeaves =
        acl -> steps.deletes() && !leaves.isEmpty() && acl.allows() && !isOnCluster(acl);
    newAcls.stream().filter(beforeJoins).forEach(this::create);
    joins.forEach(steps::add);
    if (state.knows(Kind.USERS)) {
      file.users().forEach(this::user);
      state.users().forEach(this::maybeRemovePasswords);
    }
    newAcls.stream().filter(beforeJoins.negate()).forEach(this::create);
    oldAcls.stream().filter(beforeLeaves).forEach(this::delete);
    leaves.forEach(steps::delete);
    oldAcls.stream().filter(beforeLeaves.negate()).forEach(this::delete);
  }

  private static boolean isOnCluster(Acl acl) {
    return acl.type() == Acl.Type.CLUSTER;
  }

  /** The limits of a quota as settings. */
  static SortedMap<String, String> limits(Quota quota) {
    SortedMap<String, String> limits = new TreeMap<>();
    quota
        .limits()
        .forEach(
            (name, value) ->
                limits.put(name, BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()));
    return limits;
  }

  private void quota(String name, Limits wanted) {
    Map<String, String> own =
        state.quotas().containsKey(name) ? limits(state.quotas().get(name)) : Map.of();
    Change.Action action =
        own.isEmpty() ? CREATE : wanted.limits().values().isEmpty() ? DELETE : ALTER;
    SettingsDifference.between(wanted.limits().values(), own)
        .addTo(
            steps,
            part -> {
              Quota set = new Quota(wanted.entity(), new TreeMap<>());
              part.set().forEach((limit, value) -> set.limits().put(limit, Double.valueOf(value)));
              var operation = new Operation.AlterQuota(set, part.removed(), wanted.limits());
              return new Change(
                  action,
                  Kind.QUOTAS,
                  name,
                  wanted.limits().line(),
                  operation,
                  part.details(own, own));
            });
  }

  private void maybeDeleteQuota(String name, Quota actual) {
    if (!file.quotas().containsKey(name) && file.owns().covers(Kind.QUOTAS, name)) {
      quota(name, new Limits(actual.entity(), Settings.NONE));
    }
  }

  private void userGroups() {
    if (state.userGroups().isEmpty()) {
      file.userGroups().values().stream()
          .mapToInt(ClusterFile.UserGroup::line)
          .min()
          .ifPresent(
              line ->
                  steps.conflict(
                      line,
                      "the cluster can't have user groups, which need Gofka and authorizer.class.name"));
      return;
    }
    Map<String, List<String>> actual = state.userGroups().get();
    file.userGroups()
        .forEach((name, wanted) -> userGroup(name, wanted, actual.getOrDefault(name, List.of())));
    actual.forEach(
        (name, members) -> {
          if (!file.userGroups().containsKey(name) && file.owns().covers(Kind.USER_GROUPS, name)) {
            userGroup(name, new ClusterFile.UserGroup(NO_LINE, List.of()), members);
          }
        });
  }

  private void userGroup(String name, ClusterFile.UserGroup wanted, List<String> actual) {
    List<String> added = without(wanted.members(), actual);
    if (!added.isEmpty()) {
      joins.add(
          new Change(
              actual.isEmpty() ? CREATE : ALTER,
              Kind.USER_GROUPS,
              name,
              wanted.line(),
              new Operation.AddMembers(added),
              added.stream().map(user -> "adds " + user).toList()));
    }
    List<String> removed = without(actual, wanted.members());
    if (!removed.isEmpty()) {
      leaves.add(
          new Change(
              wanted.members().isEmpty() ? DELETE : ALTER,
              Kind.USER_GROUPS,
              name,
              wanted.line(),
              new Operation.RemoveMembers(removed),
              removed.stream().map(user -> "removes " + user).toList()));
    }
  }

  private static List<String> without(List<String> users, List<String> others) {
    Set<String> excluded = new HashSet<>(others);
    return users.stream().filter(user -> !excluded.contains(user)).toList();
  }

  /** No broker tells a password, so only mechanisms and iterations are compared. */
  private void user(String name, ClusterFile.User wanted) {
    Map<Scram, Integer> actual = state.users().getOrDefault(name, Map.of());
    boolean lacking =
        wanted.mechanisms().stream()
            .anyMatch(it -> actual.getOrDefault(it, 0) < wanted.iterations());
    if (lacking || rules.setsAllPasswords()) {
      boolean replacesUnasked = !actual.isEmpty() && !rules.setsAllPasswords();
      steps.add(
          new Change(
              actual.isEmpty() ? CREATE : ALTER,
              Kind.USERS,
              name,
              wanted.line(),
              new Operation.SetPassword(wanted),
              List.of("sets the password for " + names(wanted.mechanisms())),
              replacesUnasked
                  ? List.of("the file's password may be older than the user's present password")
                  : List.of()));
    }
  }

  private void maybeRemovePasswords(String name, Map<Scram, Integer> actual) {
    ClusterFile.User wanted = file.users().get(name);
    Set<Scram> removed = new TreeSet<>(actual.keySet());
    if (wanted != null) {
      removed.removeAll(wanted.mechanisms());
    }
    if (removed.isEmpty() || (wanted == null && !file.owns().covers(Kind.USERS, name))) {
      return;
    }
    int line = wanted == null ? NO_LINE : wanted.line();
    if (rules.deletes() && rules.login().filter(name::equals).isPresent()) {
      steps.conflict(
          line,
          "user %s would lose a password while logged in. Add the user to the file, or log in as another user"
              .formatted(name));
      return;
    }
    steps.delete(
        new Change(
            wanted == null ? DELETE : ALTER,
            Kind.USERS,
            name,
            line,
            wanted == null ? new Operation.RemoveUser() : new Operation.RemovePasswords(removed),
            List.of(
                "removes the password for "
                    + names(removed)
                    + (wanted == null ? "; ends the connections and delegation tokens" : ""))));
  }

  private static String names(Set<Scram> mechanisms) {
    return mechanisms.stream().map(Scram::mechanism).sorted().collect(Collectors.joining(" and "));
  }

  private void acls() {
    if (state.acls().isEmpty()) {
      if (!file.acls().isEmpty()) {
        steps.conflict(
            Collections.min(file.acls().values()),
            "the cluster can't have ACLs, because its nodes have no authorizer.class.name");
      }
      return;
    }
    Set<Acl> actual = new HashSet<>(state.acls().get());
    file.acls().keySet().stream().filter(acl -> !actual.contains(acl)).forEach(newAcls::add);
    for (Acl acl : state.acls().get()) {
      if (!file.acls().containsKey(acl) && file.owns().covers(Kind.ACLS, acl.principal())) {
        oldAcls.add(acl);
      }
    }
  }

  private void create(Acl acl) {
    int line = file.acls().get(acl);
    steps.add(
        new Change(CREATE, Kind.ACLS, acl.text(), line, new Operation.CreateAcl(acl), List.of()));
  }

  private void delete(Acl acl) {
    steps.delete(
        new Change(
            DELETE, Kind.ACLS, acl.text(), NO_LINE, new Operation.DeleteAcl(acl), List.of()));
  }
}
