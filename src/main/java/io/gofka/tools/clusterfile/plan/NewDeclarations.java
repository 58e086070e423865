package io.gofka.tools.clusterfile.plan;

import io.gofka.common.Declaration;
import io.gofka.schema.Schema;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFile.SchemaVersion;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Problem;
import io.gofka.tools.clusterfile.Settings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The part of a file that a start may apply. If the cluster had a declaration and lacks it now,
 * somebody has removed or changed it, so it is left out.
 *
 * <p>If the earlier starts are unknown, only missing topics, schemas and ACLs that deny count as
 * new, because they give nobody a right.
 *
 * <p>A rollback of the file brings back no user, member or ACL that allows, and lowers no
 * validation.
 */
public final class NewDeclarations {
  private final ClusterState state;
  private final EarlierStarts earlier;
  private final Set<Declaration> settled = new HashSet<>();
  private final Set<Declaration> loosening = new HashSet<>();
  private final List<Problem> leftOut = new ArrayList<>();
  private final ClusterFile part;

  public NewDeclarations(ClusterFile file, ClusterState state, EarlierStarts earlier) {
    this.state = state;
    this.earlier = earlier;
    findLoosening(file);
    part =
        new ClusterFile(
            file.name(),
            file.text(),
            file.owns(),
            topics(file),
            each(file.groups(), this::group),
            users(file),
            each(file.userGroups(), this::members),
            acls(file),
            each(file.quotas(), this::quota),
            settings(
                "schema registry",
                file.registry(),
                state.registry(),
                (name, value) -> Declaration.subjectSetting("", name, value)),
            each(file.schemas(), this::subject),
            new TreeMap<>());
    file.connectors()
        .forEach(
            (name, wanted) ->
                leftOut.add(
                    new Problem(
                        wanted.settings().line(),
                        "connector "
                            + name
                            + " is left to 'gofka apply': a start calls no worker")));
  }

  /** The file without what is left out. */
  public ClusterFile file() {
    return part;
  }

  /** The declarations that are in effect or left out. */
  public Set<Declaration> settled() {
    return settled;
  }

  public List<Problem> leftOut() {
    return leftOut;
  }

  private void findLoosening(ClusterFile file) {
    file.users().keySet().forEach(user -> loosening.add(Declaration.user(user)));
    file.userGroups()
        .forEach(
            (group, wanted) ->
                wanted.members().forEach(user -> loosening.add(Declaration.member(group, user))));
    file.acls().keySet().stream()
        .filter(Acl::allows)
        .forEach(acl -> loosening.add(declaration(acl)));
    file.topics()
        .forEach(
            (topic, wanted) ->
                wanted
                    .settings()
                    .values()
                    .forEach(
                        (name, value) -> {
                          if (lowersValidation(topic, name, value)) {
                            loosening.add(Declaration.topicSetting(topic, name, value));
                          }
                        }));
  }

  private boolean lowersValidation(String topic, String name, String value) {
    ClusterState.Topic actual = state.topics().get(topic);
    return actual != null
        && name.contains(".validation")
        && switch (value.toLowerCase(Locale.ROOT)) {
          case "none", "false", "count" -> true;
          case "id" -> Set.of("payload", "json").contains(actual.own().getOrDefault(name, ""));
          default -> false;
        };
  }

  private boolean isNew(Declaration declaration) {
    return earlier.isNew(declaration)
        && !(loosening.contains(declaration) && earlier.returnsByRollback(declaration));
  }

  private boolean keeps(Declaration declaration, boolean inEffect, int line, String what) {
    if (!inEffect && earlier.areUnknown()) {
      leaveOut(declaration, line, what, "it may have been removed or changed before the upgrade");
      return false;
    }
    return keepsAlsoAtUpgrade(declaration, inEffect, line, what);
  }

  private boolean keepsAlsoAtUpgrade(
      Declaration declaration, boolean inEffect, int line, String what) {
    if (inEffect) {
      settled.add(declaration);
    } else if (!isNew(declaration)) {
      leaveOut(declaration, line, what, "it was removed or changed in the cluster");
      return false;
    }
    return true;
  }

  private void leaveOut(Declaration declaration, int line, String what, String why) {
    settled.add(declaration);
    leftOut.add(
        new Problem(
            line,
            what
                + " is not applied, because "
                + why
                + ". Take it out of the file, or bring it back with 'gofka apply'"));
  }

  /** For a declaration that can't be compared now. The file must not seem to have lost it. */
  private void pass(Declaration declaration) {
    if (!isNew(declaration)) {
      settled.add(declaration);
    }
  }

  private static <V> SortedMap<String, V> each(
      SortedMap<String, V> all, BiFunction<String, V, V> reduce) {
    SortedMap<String, V> reduced = new TreeMap<>(all);
    reduced.replaceAll(reduce);
    return reduced;
  }

  private Settings settings(
      String resource,
      Settings wanted,
      Map<String, String> own,
      BiFunction<String, String, Declaration> declaration) {
    Set<String> differing = SettingsDifference.between(wanted.values(), own).set().keySet();
    SortedMap<String, String> kept = new TreeMap<>();
    wanted
        .values()
        .forEach(
            (name, value) -> {
              int line = wanted.lines().getOrDefault(name, wanted.line());
              if (keeps(
                  declaration.apply(name, value),
                  !differing.contains(name),
                  line,
                  name + " of " + resource)) {
                kept.put(name, value);
              }
            });
    return new Settings(wanted.line(), kept, wanted.lines());
  }

  /** A topic that is created gets all its settings. */
  private SortedMap<String, ClusterFile.Topic> topics(ClusterFile file) {
    SortedMap<String, ClusterFile.Topic> kept = new TreeMap<>();
    file.topics()
        .forEach(
            (topic, wanted) -> {
              BiFunction<String, String, Declaration> setting =
                  (name, value) -> Declaration.topicSetting(topic, name, value);
              boolean exists = state.topics().containsKey(topic);
              Settings settings = wanted.settings();
              if (exists) {
                settings =
                    settings("topic " + topic, settings, ownOrOwed(topic, settings), setting);
              } else {
                settings.values().forEach((name, value) -> pass(setting.apply(name, value)));
              }
              if (keepsAlsoAtUpgrade(
                  Declaration.topic(topic), exists, wanted.line(), "topic " + topic)) {
                kept.put(
                    topic, new ClusterFile.Topic(wanted.partitions(), wanted.replicas(), settings));
              }
            });
    return kept;
  }

  /**
   * A topic's own settings. If a client has created a deleted topic again, the settings that it
   * lacks are added, so that they are not left out: the default retention could delete its records.
   */
  private Map<String, String> ownOrOwed(String topic, Settings wanted) {
    ClusterState.Topic actual = state.topics().get(topic);
    Declaration configured = Declaration.configuredTopic(actual.id());
    Map<String, String> settings = new TreeMap<>(actual.own());
    if (earlier.isNew(configured) && !earlier.isNew(Declaration.topic(topic))) {
      wanted.values().forEach(settings::putIfAbsent);
    }
    if (settings.size() == actual.own().size()) {
      settled.add(configured);
    }
    return settings;
  }

  private Settings group(String group, Settings wanted) {
    return settings(
        "group " + group,
        wanted,
        state.groups().getOrDefault(group, new TreeMap<>()),
        (name, value) -> Declaration.groupSetting(group, name, value));
  }

  private SortedMap<String, ClusterFile.User> users(ClusterFile file) {
    SortedMap<String, ClusterFile.User> kept = new TreeMap<>();
    file.users()
        .forEach(
            (name, user) -> {
              if (keeps(
                  Declaration.user(name),
                  state.users().containsKey(name),
                  user.line(),
                  "user " + name)) {
                kept.put(name, user);
              }
            });
    return kept;
  }

  private ClusterFile.UserGroup members(String group, ClusterFile.UserGroup wanted) {
    if (state.userGroups().isEmpty()) {
      wanted.members().forEach(user -> pass(Declaration.member(group, user)));
      return wanted;
    }
    Set<String> actual = new HashSet<>(state.userGroups().get().getOrDefault(group, List.of()));
    List<String> kept = new ArrayList<>();
    for (String user : wanted.members()) {
      String what = "member " + user + " of user group " + group;
      if (keeps(Declaration.member(group, user), actual.contains(user), wanted.line(), what)) {
        kept.add(user);
      }
    }
    return new ClusterFile.UserGroup(wanted.line(), kept);
  }

  private SortedMap<Acl, Integer> acls(ClusterFile file) {
    if (state.acls().isEmpty()) {
      file.acls().keySet().forEach(acl -> pass(declaration(acl)));
      return file.acls();
    }
    Set<Acl> actual = new HashSet<>(state.acls().get());
    SortedMap<Acl, Integer> kept = new TreeMap<>(Acl.ORDER);
    file.acls()
        .forEach(
            (acl, line) -> {
              String what = "ACL " + acl.text();
              if (acl.allows()
                  ? keeps(declaration(acl), actual.contains(acl), line, what)
                  : keepsAlsoAtUpgrade(declaration(acl), actual.contains(acl), line, what)) {
                kept.put(acl, line);
              }
            });
    return kept;
  }

  private ClusterFile.Limits quota(String entity, ClusterFile.Limits wanted) {
    Map<String, String> own =
        state.quotas().containsKey(entity)
            ? AccessPlanner.limits(state.quotas().get(entity))
            : Map.of();
    return new ClusterFile.Limits(
        wanted.entity(),
        settings(
            "quota " + entity,
            wanted.limits(),
            own,
            (name, value) -> Declaration.quota(wanted.entity(), name, Double.parseDouble(value))));
  }

  private ClusterFile.Subject subject(String subject, ClusterFile.Subject wanted) {
    ClusterState.Subject actual = state.schemas().getOrDefault(subject, SchemaPlanner.ABSENT);
    List<SchemaVersion> kept = new ArrayList<>();
    for (SchemaVersion version : wanted.versions()) {
      boolean inEffect =
          actual.matches().containsKey(version.schema())
              && version
                  .numbers()
                  .map(
                      numbers ->
                          actual.live().stream().anyMatch(it -> it.version() == numbers.version()))
                  .orElse(true);
      if (keepsAlsoAtUpgrade(
          declaration(subject, version),
          inEffect,
          version.line(),
          "this version of subject " + subject)) {
        kept.add(version);
      }
    }
    return new ClusterFile.Subject(
        settings(
            "subject " + subject,
            wanted.settings(),
            actual.settings(),
            (name, value) -> Declaration.subjectSetting(subject, name, value)),
        kept);
  }

  @SuppressWarnings("EnumOrdinal") // The constants are in the order of their codes.
  private static Declaration declaration(Acl acl) {
    return Declaration.acl(
        acl.principal(),
        acl.host(),
        acl.allows(),
        acl.operation().ordinal(),
        acl.type().ordinal(),
        acl.name(),
        acl.isPrefix());
  }

  private static Declaration declaration(String subject, SchemaVersion version) {
    Schema schema = version.schema();
    List<String> content =
        new ArrayList<>(
            List.of(
                schema.type().name(),
                schema.text(),
                schema.metadata().orElse(""),
                schema.ruleSet().orElse("")));
    content.add(version.numbers().map(it -> Integer.toString(it.version())).orElse(""));
    schema
        .references()
        .forEach(
            it -> content.addAll(List.of(it.name(), it.subject(), Integer.toString(it.version()))));
    return Declaration.schema(subject, content);
  }
}
