package io.gofka.cli.transaction;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.Listing;
import io.gofka.cli.PlanOptions;
import io.gofka.client.Admin;
import io.gofka.client.OpenTransaction;
import io.gofka.client.Plan;
import io.gofka.tools.admin.Tools;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka transactions}: all open transactions, or details of those that are named. */
@Command(
    name = "transactions",
    description = TransactionsCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {
      TransactionsCommand.ListTransactions.class,
      TransactionsCommand.Describe.class,
      TransactionsCommand.End.class,
      HelpCommand.class
    })
public final class TransactionsCommand implements Callable<Integer> {
  public static final String SUMMARY = "Show open transactions; end those that hang.";

  @Mixin private ClientConnection connection;
  @Mixin private ListOptions list;
  @Mixin private TransactionChoice choice;

  @Override
  public Integer call() {
    return choice.isEmpty() ? list.run(connection) : describe(connection, choice);
  }

  /** How to list. */
  private static final class ListOptions {
    @Option(names = "--names", description = "Print only the transactional ids, one per line.")
    private boolean onlyNames;

    @Option(
        names = "--hanging",
        description =
            "Only transactions that are open for over a minute, or that no coordinator knows.")
    private boolean onlyHanging;

    int run(ClientConnection connection) {
      return connection.use(
          kafka -> {
            List<OpenTransaction> open =
                connection.await(kafka.admin().transactions()).stream()
                    .filter(each -> each.isHanging() || !onlyHanging)
                    .toList();
            var listing = new Listing<>("transactions", open, TransactionReport::json);
            return onlyNames
                ? listing.printNames(connection, each -> each.transactionalId().stream())
                : listing.printTable(
                    connection,
                    TransactionReport::printList,
                    onlyHanging ? "No transaction hangs." : "No transaction is open.");
          });
    }
  }

  private static int describe(ClientConnection connection, TransactionChoice choice) {
    return connection.use(
        kafka -> {
          Admin admin = kafka.admin();
          List<OpenTransaction> chosen = choice.among(connection.await(admin.transactions()));
          List<TransactionReport.Reader> readers =
              connection.await(Tools.of(kafka).groups().listWithLag()).stream()
                  .map(
                      each ->
                          new TransactionReport.Reader(each.group().name(), each.measured().lag()))
                  .toList();
          List<TransactionReport> reports =
              chosen.stream().map(each -> new TransactionReport(each, readers)).toList();
          return new Listing<>("transactions", reports, TransactionReport::jsonDetailed)
              .printEach(connection, TransactionReport::print);
        });
  }

  /** {@code gofka transactions list}. */
  @Command(
      name = "list",
      description = "List all open transactions, hanging ones first.",
      abbreviateSynopsis = true)
  static final class ListTransactions implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private ListOptions list;

    @Override
    public Integer call() {
      return list.run(connection);
    }
  }

  /** {@code gofka transactions describe}. */
  @Command(
      name = "describe",
      description = "Show where transactions are open, and which groups they hold back.",
      abbreviateSynopsis = true)
  static final class Describe implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private TransactionChoice choice;

    @Override
    public Integer call() {
      choice.require(connection);
      return describe(connection, choice);
    }
  }

  /** {@code gofka transactions end}. */
  @Command(
      name = "end",
      description = {
        "Abort open transactions, after asking.",
        "Their records are dropped, and their producers get an error."
      },
      abbreviateSynopsis = true)
  static final class End implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private TransactionChoice choice;
    @Mixin private PlanOptions options;

    @Override
    public Integer call() {
      choice.require(connection);
      return connection.use(
          kafka -> {
            List<Plan> plans = new ArrayList<>();
            for (OpenTransaction open :
                choice.among(connection.await(kafka.admin().transactions()))) {
              plans.add(connection.await(kafka.admin().planEndTransaction(open)));
            }
            return options.carryOut(connection, plans);
          });
    }
  }
}
