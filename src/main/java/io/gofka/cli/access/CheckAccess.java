package io.gofka.cli.access;

import io.gofka.cli.ClientConnection;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclAdmin.Explanation;
import io.gofka.tools.admin.AclWords;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka acls check}. */
@Command(
    name = "check",
    description = {
      "Ask a broker whether a user may do something, and which ACLs decide that.",
      "The exit code is 3 if an operation is denied."
    },
    abbreviateSynopsis = true)
final class CheckAccess implements Callable<Integer> {
  private static final int DENIED = 3;

  /** In an LDAP name, an attribute follows each comma that has no backslash before it. */
  private static final Pattern LDAP_COMMA = Pattern.compile("\\\\,|,(?= *[\\w.-]+=)");

  @Mixin private ClientConnection connection;
  @Mixin private AclResources resources;

  @Parameters(
      index = "0",
      paramLabel = "PRINCIPAL",
      description = "A user such as ann, or Group:payments for any member of that user group.")
  private String principal;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      split = ",",
      paramLabel = "OPERATION",
      description = AclsCommand.OPERATIONS)
  private List<String> words;

  @Option(
      names = "--token-group",
      paramLabel = "GROUP",
      description =
          "A group in the user's bearer token; may be repeated. Default: none, or the groups of"
              + " your token if you are that user.")
  private List<String> tokenGroups = List.of();

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description = "The user's IP address. Default: the address of this command.")
  private String host;

  @Override
  public Integer call() {
    List<Acl> questions = connection.checked(this::questions);
    List<String> inToken =
        connection.checked(() -> tokenGroups.stream().map(CheckAccess::group).toList());
    return connection.administer(
        tools -> {
          connection.await(tools.connect());
          Map<Acl, Explanation> answers = new LinkedHashMap<>();
          for (Acl question : questions) {
            answers.put(question, connection.await(tools.acls().explain(question, inToken)));
          }
          boolean allowed = answers.values().stream().allMatch(Explanation::allowed);
          List<String> groups = answers.get(questions.get(0)).groups();
          if (connection.json()) {
            connection.print("", json(allowed, groups, answers));
          } else {
            print(groups, answers, connection.out());
          }
          return allowed ? 0 : DENIED;
        });
  }

  private List<Acl> questions() {
    List<Acl> questions =
        AclWords.acls(principal, host == null ? Acl.ALL : host, true, words, resources.all());
    for (Acl question : questions) {
      if (question.isPrefix() || question.name().equals(Acl.ALL)) {
        throw new IllegalArgumentException("Name single resources, without '*'");
      }
      if (question.operation() == Acl.Operation.ALL) {
        throw new IllegalArgumentException("Name single operations, not 'all'");
      }
    }
    return questions;
  }

  /** A comma could separate groups or be a part of a name, so an unclear comma is refused. */
  private static String group(String text) {
    if (text.matches("\".*,.*\"")) {
      return text.substring(1, text.length() - 1);
    }
    boolean isLdapName =
        text.matches("[\\w.-]+=.*") && !LDAP_COMMA.matcher(text).replaceAll("").contains(",");
    if (text.contains(",") && !isLdapName) {
      throw new IllegalArgumentException(
          "Give --token-group once for each group. If the comma is a part of the name, write '\"%s\"'"
              .formatted(text));
    }
    return text;
  }

  private static void print(List<String> groups, Map<Acl, Explanation> answers, PrintWriter out) {
    String names =
        groups.stream()
            .map(name -> name.contains(",") ? '"' + name + '"' : name)
            .collect(Collectors.joining(", "));
    out.println("User groups: " + (groups.isEmpty() ? "none" : names));
    answers.forEach(
        (question, answer) -> {
          out.println(sentence(question, answer));
          answer.acls().forEach(acl -> out.println("  " + acl.text()));
        });
  }

  private static String sentence(Acl question, Explanation answer) {
    return "%s %s %s %s%s: %s"
        .formatted(
            question.principal(),
            answer.allowed() ? "may" : "may not",
            AclWords.word(question.operation()),
            AclWords.word(question.type()),
            question.type() == Acl.Type.CLUSTER ? "" : " " + question.name(),
            reason(answer));
  }

  private static String reason(Explanation answer) {
    if (answer.superUser().isPresent()) {
      return answer.superUser().get() + " is in super.users.";
    }
    if (!answer.acls().isEmpty()) {
      return answer.allowed() ? "an ACL allows it." : "an ACL denies it.";
    }
    return answer.allowed()
        ? "the resource has no ACL, and allow.everyone.if.no.acl.found is true."
        : "no ACL allows it.";
  }

  private JsonObject json(boolean allowed, List<String> groups, Map<Acl, Explanation> answers) {
    JsonArray checks = new JsonArray();
    answers.forEach(
        (question, answer) ->
            checks.add(
                new JsonObject()
                    .put("operation", AclWords.word(question.operation()))
                    .put("type", AclWords.word(question.type()))
                    .put("name", question.name())
                    .put("allowed", answer.allowed())
                    .put("superUser", answer.superUser().orElse(null))
                    .mergeIn(AclsCommand.json(answer.acls()))));
    return new JsonObject()
        .put("principal", AclWords.principal(principal))
        .put("allowed", allowed)
        .put("userGroups", new JsonArray(groups))
        .put("checks", checks);
  }
}
