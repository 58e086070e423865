package io.gofka.tools.clusterfile.apply;

import static io.gofka.tools.clusterfile.apply.Answers.await;

import io.gofka.client.GofkaException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProtectionRule;
import io.gofka.schema.Registry;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.clusterfile.Problem;
import io.gofka.tools.clusterfile.Settings;
import io.gofka.tools.clusterfile.plan.Change;
import io.gofka.tools.clusterfile.plan.Operation;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.SettingsChange;
import io.gofka.tools.loss.ProtectedTopics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Asks the cluster whether it would accept each change, and reads the passwords that are needed.
 */
final class PlanChecks {
  private final Tools tools;
  private final Supplier<Registry> registry;
  private final UnaryOperator<String> references;
  private final List<Problem> problems = new ArrayList<>();
  private final Map<String, String> passwords = new HashMap<>();
  private final Optional<Connectors> connect;
  private final Map<String, SettingsChange> connectors = new HashMap<>();
  private SchemaChecks schemas;
  private ProtectionRule protection;

  PlanChecks(
      Tools tools,
      Supplier<Registry> registry,
      Optional<Connectors> connect,
      UnaryOperator<String> references) {
    this.connect = connect;
    this.tools = tools;
    this.registry = registry;
    this.references = references;
  }

  List<Problem> problems() {
    return problems;
  }

  /** By user. */
  Map<String, String> passwords() {
    return passwords;
  }

  /** With their secrets, by connector. */
  Map<String, SettingsChange> connectors() {
    return connectors;
  }

  void check(Change change) {
    Operation operation = change.operation();
    switch (operation) {
      case Operation.CreateTopic create ->
          ask(
              create.declared(),
              "",
              () -> await(tools.topicChecks().validateCreation(create.topic())));
      case Operation.AddPartitions(int count) ->
          ask(change, () -> checkPartitions(change.name(), count));
      case Operation.AlterSettings alter ->
          ask(
              alter.declared(),
              "",
              () ->
                  await(
                      tools
                          .settings()
                          .validate(Operations.resource(change), alter.set(), alter.removed())));
      case Operation.DeleteTopic _ -> ask(change, () -> checkProtection(change));
      case Operation.AlterQuota alter when !alter.set().limits().isEmpty() ->
          ask(
              alter.declared(),
              change.resource() + ": ",
              () -> await(tools.quotas().validate(alter.set())));
      case Operation.SetPassword set ->
          readSecret(change, "the password", set.user().passwordReference())
              .ifPresent(password -> passwords.put(change.name(), password));
      case Operation.PutConnector put -> ask(change, () -> checkConnector(change, put));
      case Operation.SetConfig config -> schemas().onConfigured(config.subject());
      case Operation.RegisterSchema register ->
          ask(change, () -> schemas().check(change.name(), register));
      case Operation.ImportSchema imported ->
          ask(change, () -> schemas().check(change.name(), imported));
      case Operation.AlterQuota _,
          Operation.RemovePasswords _,
          Operation.RemoveUser _,
          Operation.AddMembers _,
          Operation.RemoveMembers _,
          Operation.CreateAcl _,
          Operation.DeleteAcl _,
          Operation.SetMode _,
          Operation.DeleteVersion _,
          Operation.DeleteSubject _,
          Operation.DeleteConnector _ -> {}
    }
  }

  /** Another run may have added the partitions since the plan was made. */
  private void checkPartitions(String topic, int count) {
    try {
      await(tools.topicChecks().validatePartitions(topic, count));
    } catch (GofkaException refused) {
      var layout = await(tools.topicChecks().lookUp(List.of(topic))).topics().get(topic);
      if (!Answers.has(refused, ErrorCode.INVALID_PARTITIONS)
          || layout == null
          || layout.partitions().size() != count) {
        throw refused;
      }
    }
  }

  /** A user who may not read the rule learns of it when the cluster refuses the deletion. */
  private void checkProtection(Change deletion) {
    if (protection == null) {
      protection = ProtectionRule.NONE;
      Answers.tolerateRefusal(() -> protection = await(ProtectedTopics.rule(tools)), why -> {});
    }
    if (await(ProtectedTopics.includes(tools, protection, deletion.name()))) {
      problems.add(new Problem(deletion.line(), protection.refusalOfDeletion(deletion.name())));
    }
  }

  private SchemaChecks schemas() {
    if (schemas == null) {
      schemas = new SchemaChecks(registry.get());
    }
    return schemas;
  }

  private void ask(Change change, Runnable question) {
    Answers.tolerateRefusal(question, reason -> problems.add(new Problem(change.line(), reason)));
  }

  private void ask(Settings declared, String prefix, Runnable question) {
    Answers.tolerateRefusal(
        question, reason -> problems.add(new Problem(declared.lineFor(reason), prefix + reason)));
  }

  private void checkConnector(Change change, Operation.PutConnector put) {
    Map<String, String> set = new HashMap<>(put.set());
    put.references()
        .forEach(
            (name, reference) ->
                readSecret(change, name, reference).ifPresent(secret -> set.put(name, secret)));
    if (set.keySet().containsAll(put.references().keySet())) {
      var settings =
          new SettingsChange(
              change.name(), put.isNew(), set, put.removed(), put.references().keySet());
      connectors.put(change.name(), settings);
      for (String error : await(connect.orElseThrow().check(settings)).errors()) {
        problems.add(new Problem(put.declared().lineFor(error), change.resource() + ": " + error));
      }
    }
  }

  private Optional<String> readSecret(Change change, String what, String reference) {
    String reason = "it is empty";
    try {
      String secret = references.apply(reference);
      if (!secret.isEmpty()) {
        return Optional.of(secret);
      }
    } catch (IllegalArgumentException unresolved) {
      reason = unresolved.getMessage();
    }
    problems.add(
        new Problem(
            change.line(), what + " of " + change.resource() + " can't be used: " + reason));
    return Optional.empty();
  }
}
