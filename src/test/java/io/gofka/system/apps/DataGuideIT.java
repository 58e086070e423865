package io.gofka.system.apps;

import static io.gofka.system.process.PostgresServer.DATABASE;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.docs.ShellExamples;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.ConnectWorker;
import io.gofka.system.Shell;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.PostgresServer;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs the commands of docs/data-in-and-out.md, in their order. Then PostgreSQL and DuckDB compare
 * each copy with the source's table.
 */
@InLongRuns
@Needs({Need.POSTGRESQL, Need.DUCKDB})
class DataGuideIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("data-guide").with("transaction.state.log.num.partitions", "2"));

  /** Both systems print the same for it. It tells NULL from an empty text. */
  private static final String ROWS =
      "SELECT id, country, cents, coalesce(note, '(null)') FROM %s ORDER BY id";

  private final ConnectWorker connect = new ConnectWorker();
  private final Path warehouse = TestFolders.create("warehouse");
  private final Shell shell = new Shell(FIXTURE.bootstrap());
  private PostgresServer database;

  @BeforeEach
  void startDatabaseAndWorker() throws IOException {
    connect
        .withDebezium()
        .withPlugin("iceberg", DataGuide.icebergJars())
        .launch(FIXTURE.bootstrap(), DataGuide.WORKER);
    database = new PostgresServer();
    database.start();
    connect.awaitReady();
  }

  @AfterEach
  void stopWorkerAndDatabase() {
    connect.process().close();
    if (database != null) {
      database.close();
    }
  }

  @Test
  void eachCopyHasTheRowsOfTheTable() throws IOException {
    List<ShellExamples> examples = DataGuide.examples();
    // The first example starts the containers.
    examples.subList(1, examples.size()).forEach(this::run);

    String orders = rowsOf("orders");
    assertEquals(3, orders.lines().count(), orders);
    assertEquals(orders, rowsOf("shop_public_orders"));
    assertEquals(orders, rowsOf("imported"));
    assertEquals(orders, shell.out(duckDbRowsOf("orders.parquet")));
    awaitOutput(orders, duckDbRowsOf(warehouse + "/shop/orders/data/*.parquet"));

    database.sql(
        DATABASE,
        "UPDATE orders SET cents = 1 WHERE id = '0001'; DELETE FROM orders WHERE id = '0002'");
    String changed = rowsOf("orders");
    Await.slowlyUntil(
        () -> "the copy has\n" + changed + "instead of\n" + rowsOf("shop_public_orders"),
        () -> changed.equals(rowsOf("shop_public_orders")));
  }

  /** An example with output only reads, so it can be repeated until the records have arrived. */
  private void run(ShellExamples example) {
    String variables =
        database.environment().entrySet().stream().map(Object::toString).collect(joining(" "));
    String script =
        "set -e\nexport GOFKA_CONNECT=%s %s\n".formatted(connect.url(), variables)
            + example
                .commands()
                .replace("hostname=postgres", "hostname=" + PostgresServer.HOST)
                .replace("//postgres:", "//" + PostgresServer.HOST + ":")
                .replace("5432", Integer.toString(database.port()))
                .replace("interval-ms=60000", "interval-ms=1000")
                .replace("file:///var/lib/warehouse", warehouse.toUri().toString())
                .replace("connectors create", "connectors create --timeout 120");
    if (example.output().isEmpty()) {
      shell.out(script);
    } else {
      awaitOutput(example.output(), script);
    }
  }

  private void awaitOutput(String expected, String script) {
    var printed = new AtomicReference<String>();
    Await.slowlyUntil(
        () -> script + "\nprints\n" + expected + "instead of\n" + printed.get(),
        () -> {
          var result = shell.run(script);
          printed.set(result.all());
          return result.exitCode() == 0 && result.out().replace("\r", "").equals(expected);
        });
  }

  private String rowsOf(String table) {
    return database.sql(DATABASE, ROWS.formatted(table)).stream().collect(joining("\n", "", "\n"));
  }

  private static String duckDbRowsOf(String files) {
    return "duckdb -list -noheader -c \"" + ROWS.formatted("'" + files + "'") + "\"";
  }
}
