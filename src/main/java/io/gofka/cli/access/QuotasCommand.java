package io.gofka.cli.access;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.Listing;
import io.gofka.cli.text.TextTable;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.Quota;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gofka quotas}: how much clients may do. */
@Command(
    name = "quotas",
    description = QuotasCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {
      QuotasCommand.ListQuotas.class,
      QuotasCommand.Change.class,
      QuotasCommand.Remove.class,
      HelpCommand.class
    },
    footer = {
      "",
      "Limits, each for one broker:",
      "  producer_byte_rate, consumer_byte_rate  bytes per second",
      "  request_percentage                      percent of one thread's time",
      "  controller_mutation_rate                partitions changed per second",
      "  connection_creation_rate                connections per second, for an ip",
      "",
      "Examples:",
      "  gofka quotas set user=shop producer_byte_rate=10MiB",
      "  gofka quotas set default-user client-id=backup consumer_byte_rate=1MiB",
      "  gofka quotas remove user=shop"
    })
public final class QuotasCommand implements Callable<Integer> {
  public static final String SUMMARY = "List, set and remove the quotas of users and clients.";

  private static final String WHOM =
      "Whom it is for: " + QuotaWords.ENTITIES + "; a user and a client id may be combined. ";

  @Mixin private ClientConnection connection;

  @Override
  public Integer call() {
    return list(connection);
  }

  private static int list(ClientConnection connection) {
    return connection.ask(tools -> tools.quotas().list(), quotas -> print(quotas, connection));
  }

  private static void print(List<Quota> unsorted, ClientConnection connection) {
    List<Quota> quotas =
        unsorted.stream().sorted(Comparator.comparing(it -> QuotaWords.text(it.entity()))).toList();
    new Listing<>("quotas", quotas, QuotasCommand::json)
        .printTable(connection, QuotasCommand::table, "There are no quotas.");
  }

  private static void table(List<Quota> quotas, PrintWriter out) {
    TextTable table = new TextTable("FOR", "LIMIT", "VALUE");
    for (Quota quota : quotas) {
      String whom = QuotaWords.text(quota.entity());
      quota.limits().forEach((name, value) -> table.add(whom, name, QuotaWords.text(name, value)));
    }
    table.print(out);
  }

  /** A default has the name null. */
  private static JsonObject json(Quota quota) {
    JsonObject entity = new JsonObject();
    quota.entity().forEach((type, name) -> entity.put(type, name.orElse(null)));
    JsonObject limits = new JsonObject();
    quota.limits().forEach(limits::put);
    return new JsonObject().put("entity", entity).put("limits", limits);
  }

  /** {@code gofka quotas list}. */
  @Command(name = "list", description = "List all quotas.", abbreviateSynopsis = true)
  static final class ListQuotas implements Callable<Integer> {
    @Mixin private ClientConnection connection;

    @Override
    public Integer call() {
      return list(connection);
    }
  }

  /** {@code gofka quotas set}. */
  @Command(
      name = "set",
      description = "Set some limits; the others stay as they are.",
      abbreviateSynopsis = true)
  static final class Change implements Callable<Integer> {
    @Mixin private ClientConnection connection;

    @Parameters(
        arity = "1..*",
        paramLabel = "QUOTA",
        description = WHOM + "Then limits, such as producer_byte_rate=1MiB.")
    private List<String> words;

    @Override
    public Integer call() {
      QuotaWords given = connection.checked(() -> QuotaWords.of(words));
      Quota quota = new Quota(given.entity(), connection.checked(given::values));
      return connection.ask(
          tools -> tools.quotas().set(quota), done -> print(List.of(quota), connection));
    }
  }

  /** {@code gofka quotas remove}. */
  @Command(
      name = "remove",
      description = "Remove some limits of a quota, or all.",
      abbreviateSynopsis = true)
  static final class Remove implements Callable<Integer> {
    @Mixin private ClientConnection connection;

    @Parameters(
        arity = "1..*",
        paramLabel = "QUOTA",
        description = WHOM + "Then names of limits; default: all.")
    private List<String> words;

    @Override
    public Integer call() {
      QuotaWords given = connection.checked(() -> QuotaWords.of(words));
      return connection.ask(
          tools -> remove(tools, given),
          removed ->
              connection.print(
                  QuotaWords.text(given.entity()) + ": removed " + String.join(", ", removed) + ".",
                  new JsonObject().put("removed", new JsonArray(removed))));
    }

    private static Uni<List<String>> remove(Tools tools, QuotaWords given) {
      return tools
          .quotas()
          .list()
          .chain(
              quotas -> {
                List<String> set =
                    quotas.stream()
                        .filter(quota -> quota.entity().equals(given.entity()))
                        .flatMap(quota -> quota.limits().keySet().stream())
                        .toList();
                List<String> meant = given.limits().isEmpty() ? set : given.limits();
                if (set.isEmpty() || !set.containsAll(meant)) {
                  throw new ApiException(
                      ErrorCode.RESOURCE_NOT_FOUND,
                      QuotaWords.text(given.entity())
                          + (set.isEmpty()
                              ? " has no quota"
                              : " has only " + String.join(", ", set)));
                }
                return tools.quotas().remove(given.entity(), meant).replaceWith(meant);
              });
    }
  }
}
