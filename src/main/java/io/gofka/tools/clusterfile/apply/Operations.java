package io.gofka.tools.clusterfile.apply;

import static io.gofka.tools.clusterfile.apply.Answers.await;
import static io.gofka.tools.schema.Subjects.orEmpty;

import io.gofka.client.ConfigResource;
import io.gofka.client.GofkaException;
import io.gofka.client.Plan;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.ErrorCode;
import io.gofka.common.Scram;
import io.gofka.common.Words;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.UserAdmin;
import io.gofka.tools.admin.UserGroupAdmin.Member;
import io.gofka.tools.clusterfile.ClusterFile.Numbers;
import io.gofka.tools.clusterfile.ClusterFile.User;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.RegistrySettings;
import io.gofka.tools.clusterfile.plan.Change;
import io.gofka.tools.clusterfile.plan.Operation;
import io.gofka.tools.connect.ConnectException;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.ConnectorSecrets;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.SettingsChange;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends the requests of changes. A change that another run has made already is no failure. */
final class Operations {
  /** Kafka's controller takes at most 10,000 records for one request. */
  private static final int CHANGES_PER_REQUEST = 5_000;

  private final Tools tools;
  private final Supplier<Registry> registry;
  private final Map<String, String> passwords;
  private final Optional<Connectors> connect;
  private final Map<String, SettingsChange> connectors;

  /** A warning replaces the earlier warning of its kind. */
  private final BiConsumer<Kind, String> onWarning;

  private final List<String> visibleSecrets = new ArrayList<>();

  Operations(
      Tools tools,
      Supplier<Registry> registry,
      Map<String, String> passwords,
      Optional<Connectors> connect,
      Map<String, SettingsChange> connectors,
      BiConsumer<Kind, String> onWarning) {
    this.connect = connect;
    this.connectors = connectors;
    this.tools = tools;
    this.registry = registry;
    this.passwords = passwords;
    this.onWarning = onWarning;
  }

  static ConfigResource resource(Change change) {
    return change.kind() == Kind.TOPICS
        ? ConfigResource.topic(change.name())
        : ConfigResource.group(change.name());
  }

  /**
   * ACLs share a request, so that an ACL that allows doesn't hold before the ACL that limits it.
   * User groups share a request for the same reason.
   */
  void perform(List<Change> changes, Consumer<Change> onDone) {
    int from = 0;
    while (from < changes.size()) {
      Change first = changes.get(from);
      int to = from + 1;
      while ((first.kind() == Kind.ACLS || first.kind() == Kind.USER_GROUPS)
          && to < Math.min(changes.size(), from + CHANGES_PER_REQUEST)
          && changes.get(to).operation().getClass() == first.operation().getClass()) {
        to++;
      }
      List<Change> batch = changes.subList(from, to);
      perform(batch);
      batch.forEach(onDone);
      from = to;
    }
  }

  /** Only ACLs and user groups have several changes in a batch. */
  private void perform(List<Change> batch) {
    Change change = batch.getFirst();
    String name = change.name();
    switch (change.operation()) {
      case Operation.CreateTopic create -> await(tools.topics().create(create.topic()));
      case Operation.AddPartitions(int count) -> await(tools.admin().ensurePartitions(name, count));
      case Operation.AlterSettings alter ->
          await(tools.settings().alter(resource(change), alter.set(), alter.removed()));
      case Operation.DeleteTopic(UUID id) ->
          tolerate(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, () -> deleteTopic(name, id));
      case Operation.SetPassword(User user) ->
          await(
              tools
                  .users()
                  .setPassword(name, passwords.get(name), user.iterations(), user.mechanisms()));
      case Operation.RemovePasswords remove -> {
        for (Scram mechanism : remove.mechanisms()) {
          tolerate(
              ErrorCode.RESOURCE_NOT_FOUND, () -> await(tools.users().remove(name, mechanism)));
        }
      }
      case Operation.RemoveUser _ -> tolerate(ErrorCode.RESOURCE_NOT_FOUND, () -> removeUser(name));
      case Operation.AddMembers _, Operation.RemoveMembers _ -> userGroups(batch);
      case Operation.CreateAcl _, Operation.DeleteAcl _ -> acls(batch);
      case Operation.AlterQuota quota -> alterQuota(quota);
      case Operation.SetConfig config -> setConfig(config);
      case Operation.SetMode mode -> setMode(mode.subject(), mode.mode());
      case Operation.RegisterSchema register ->
          await(
              registry
                  .get()
                  .register(
                      name,
                      register.version().schema(),
                      false,
                      OptionalInt.empty(),
                      OptionalInt.empty()));
      case Operation.ImportSchema imported -> importSchema(name, imported);
      case Operation.DeleteVersion(int number) ->
          await(orEmpty(registry.get().deleteVersion(name, number, false)));
      case Operation.DeleteSubject _ -> await(orEmpty(registry.get().deleteSubject(name, false)));
      case Operation.PutConnector _, Operation.DeleteConnector _ -> connector(change);
    }
  }

  private void acls(List<Change> batch) {
    List<Acl> created = new ArrayList<>();
    List<Acl> deleted = new ArrayList<>();
    for (Change change : batch) {
      if (change.operation() instanceof Operation.CreateAcl create) {
        created.add(create.acl());
      } else {
        deleted.add(((Operation.DeleteAcl) change.operation()).acl());
      }
    }
    await(created.isEmpty() ? tools.acls().delete(deleted) : tools.acls().create(created));
  }

  /** If several requests are needed, they are sorted by user, to keep a user's groups together. */
  private void userGroups(List<Change> batch) {
    boolean adds = batch.get(0).operation() instanceof Operation.AddMembers;
    Map<String, List<Member>> byUser = new TreeMap<>();
    for (Change change : batch) {
      for (String user :
          change.operation() instanceof Operation.AddMembers add
              ? add.users()
              : ((Operation.RemoveMembers) change.operation()).users()) {
        byUser.computeIfAbsent(user, any -> new ArrayList<>()).add(new Member(change.name(), user));
      }
    }
    Iterator<List<Member>> users = byUser.values().iterator();
    while (users.hasNext()) {
      List<Member> members = new ArrayList<>();
      while (users.hasNext() && members.size() < CHANGES_PER_REQUEST) {
        members.addAll(users.next());
      }
      await(adds ? tools.userGroups().add(members) : tools.userGroups().remove(members));
    }
  }

  private void connector(Change change) {
    Connectors workers = connect.orElseThrow();
    if (change.operation() instanceof Operation.PutConnector put) {
      SettingsChange settings = connectors.get(change.name());
      List<String> errors = await(workers.save(settings)).errors();
      if (!errors.isEmpty()) {
        throw new GofkaException.Refused(change.resource() + ": " + String.join(" ", errors), null);
      }
      // All settings are hidden if a plugin doesn't tell its passwords.
      await(workers.plugins().passwordsOf(put.declared().values().get(Connector.CLASS)))
          .ifPresent(hidden -> warnOfVisibleSecrets(settings, hidden));
      return;
    }
    try {
      await(workers.delete(change.name()));
    } catch (ConnectException failure) {
      if (failure.kind() != ConnectException.Kind.NOT_FOUND) {
        throw failure;
      }
    }
  }

  private void warnOfVisibleSecrets(SettingsChange settings, Set<String> hidden) {
    for (String name : settings.secrets()) {
      if (!ConnectorSecrets.isSecret(name, settings.set().get(name)) && !hidden.contains(name)) {
        visibleSecrets.add(name + " of " + settings.connector());
        onWarning.accept(
            Kind.CONNECTORS,
            ("The dashboard and exports show the value of %s, because neither the setting's name nor the plugin marks it as a password."
                    + " To hide it, keep it in a config provider of the workers.")
                .formatted(Words.list(visibleSecrets)));
      }
    }
  }

  /** The deletion is by id, so it is planned first, and then the id is compared. */
  private void deleteTopic(String name, UUID id) {
    Plan deletion = await(tools.admin().planDeleteTopic(name));
    TopicLayout now = await(tools.topicChecks().lookUp(List.of(name))).topics().get(name);
    if (now != null && now.id().equals(id)) {
      await(deletion.apply());
    }
  }

  private void alterQuota(Operation.AlterQuota quota) {
    if (!quota.set().limits().isEmpty()) {
      await(tools.quotas().set(quota.set()));
    }
    if (!quota.removed().isEmpty()) {
      await(tools.quotas().remove(quota.set().entity(), quota.removed()));
    }
  }

  private void removeUser(String name) {
    if (!await(tools.users().removeButKeepGroups(name))) {
      onWarning.accept(Kind.USERS, UserAdmin.INCOMPLETE_REMOVAL);
    }
  }

  private static void tolerate(ErrorCode done, Runnable request) {
    try {
      request.run();
    } catch (GofkaException failure) {
      if (!Answers.has(failure, done)) {
        throw failure;
      }
    }
  }

  private void setConfig(Operation.SetConfig config) {
    Registry schemas = registry.get();
    if (config.replaces()) {
      await(orEmpty(schemas.deleteConfig(config.subject())));
    }
    if (!config.settings().isEmpty()) {
      await(schemas.setConfig(config.subject(), RegistrySettings.config(config.settings())));
    }
  }

  /** In the mode IMPORT, producers can't register schemas, so a refusal ends the mode, too. */
  private void importSchema(String subject, Operation.ImportSchema step) {
    Numbers numbers = step.version().numbers().orElseThrow();
    setMode(Optional.of(subject), Optional.of(Mode.IMPORT));
    try {
      await(
          registry
              .get()
              .register(
                  subject,
                  step.version().schema(),
                  false,
                  OptionalInt.of(numbers.id()),
                  OptionalInt.of(numbers.version())));
    } finally {
      setMode(Optional.of(subject), step.modeAfter());
    }
  }

  /** Only IMPORT is forced: a forced READWRITE would take another registry's topic over. */
  private void setMode(Optional<String> subject, Optional<Mode> mode) {
    if (mode.isPresent()) {
      await(registry.get().setMode(subject, mode.get(), mode.get() == Mode.IMPORT));
    } else {
      await(orEmpty(registry.get().deleteMode(subject)));
    }
  }
}
