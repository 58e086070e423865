package io.gofka.cli.transaction;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.Listing;
import io.gofka.cli.PlanOptions;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.OpenTransaction;
import io.gofka.client.Plan;
import io.gofka.client.admin.Partial;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Tools;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
  public static final String SUMMARY = "Show open transactions; end a hanging transaction.";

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
            var found = visible(connection, kafka).found();
            Set<TopicPartition> unknown = found.unknownPartitions();
            List<TransactionReport> open =
                connection.known(found).stream()
                    .filter(each -> each.isHanging() || !onlyHanging)
                    .map(each -> new TransactionReport(each, List.of(), unknown))
                    .toList();
            var listing = new Listing<>("transactions", open, TransactionReport::json);
            return onlyNames
                ? listing.printNames(connection, each -> each.open().transactionalId().stream())
                : listing.printTable(
                    connection,
                    TransactionReport::printList,
                    onlyHanging ? "No transaction hangs." : "No transaction is open.");
          });
    }
  }

  private record Visible(Partial<List<OpenTransaction>> found, boolean mayHideSome) {
    List<OpenTransaction> chosen(ClientConnection connection, TransactionChoice choice) {
      return choice.among(connection.known(found), mayHideSome);
    }
  }

  /** Brokers leave out the transactions that a user may not describe, without an error. */
  private static Visible visible(ClientConnection connection, Gofka kafka) {
    Tools tools = Tools.of(kafka);
    var found = connection.await(tools.transactions());
    try {
      connection.await(tools.requireAllTransactionalIds());
    } catch (GofkaException failure) {
      // Any other failure leaves open whether something is hidden, and the list is still of use.
      if (failure instanceof GofkaException.AccessDenied) {
        connection.warn(
            "Transactions may be missing: the user lacks Describe on the cluster or on some transactional ids.");
        connection.noteProblem();
        return new Visible(found, true);
      }
    }
    return new Visible(found, false);
  }

  private static int describe(ClientConnection connection, TransactionChoice choice) {
    return connection.use(
        kafka -> {
          Visible visible = visible(connection, kafka);
          Set<TopicPartition> unknown = visible.found().unknownPartitions();
          List<OpenTransaction> chosen = visible.chosen(connection, choice);
          List<TransactionReport.Reader> readers =
              connection.awaitKnown(Tools.of(kafka).groups().listWithLag()).stream()
                  .map(
                      each ->
                          new TransactionReport.Reader(
                              each.group().name(), each.measured().committedOffsets()))
                  .toList();
          List<TransactionReport> reports =
              chosen.stream().map(each -> new TransactionReport(each, readers, unknown)).toList();
          return new Listing<>("transactions", reports, TransactionReport::jsonDetailed)
              .printEach(connection, TransactionReport::print);
        });
  }

  /** {@code gofka transactions list}. */
  @Command(
      name = "list",
      description = "List all open transactions. Hanging transactions come first.",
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
            for (OpenTransaction open : visible(connection, kafka).chosen(connection, choice)) {
              plans.add(connection.await(kafka.admin().planEndTransaction(open)));
            }
            return options.carryOut(connection, plans);
          });
    }
  }
}
