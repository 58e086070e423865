package io.gofka.system.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.Shell;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** DuckDB compares what {@code consume} prints with the JSON that was sent. */
@Needs(Need.DUCKDB)
@InLongRuns
class AnalysisIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("analysis"));

  /** Only the last order has the field =late. */
  private static final String ORDERS =
      """
      {"id":"0001","country":"DE","note":"-5 rabatt"}
      {"id":"0002","country":"DE","note":""}
      {"id":"0003","country":"Côte d'Ivoire","note":null}
      {"id":"0004","note":" a, \\"b\\"\\nc "}
      {"country":"DE","id":"0005","note":"=1+1","=late":"2027-01-05"}
      """;

  private static final String SENT =
      "read_json('orders.jsonl', columns={id: 'TEXT', country: 'TEXT', note: 'TEXT', '=late': 'TEXT'})";

  private static Shell shell;

  @BeforeAll
  static void send() throws IOException {
    shell = new Shell(FIXTURE.bootstrap());
    Files.writeString(shell.folder().resolve("orders.jsonl"), ORDERS);
    shell.out("gofka topics create orders --partitions 3 && gofka produce orders orders.jsonl");
  }

  /** The rows that only the query or only the command's CSV has. */
  private static String difference(String options, String query) throws IOException {
    Files.writeString(
        shell.folder().resolve("compare.sql"),
        """
        CREATE TABLE printed AS FROM read_csv('printed.csv', header=true, all_varchar=true, allow_quoted_nulls=false);
        CREATE TABLE expected AS %s;
        CREATE TABLE ordered AS FROM expected LIMIT 0;
        INSERT INTO ordered BY NAME FROM printed;
        (FROM ordered EXCEPT ALL FROM expected) UNION ALL (FROM expected EXCEPT ALL FROM ordered);
        """
            .formatted(query));
    return shell
        .out(
            "gofka consume orders --csv --plain %s > printed.csv && duckdb -bail -csv -noheader < compare.sql"
                .formatted(options))
        .strip();
  }

  @Test
  void plainCsvHasEachFieldAsItWasSent() throws IOException {
    assertEquals("", difference("--columns 'value.*'", "FROM " + SENT));
  }

  @Test
  void countsAreThoseOfGroupBy() throws IOException {
    assertEquals(
        "",
        difference(
            "--count-by value.country --filter 'value.id != \"0002\"'",
            "SELECT country AS \"value.country\", count(*) AS count FROM "
                + SENT
                + " WHERE id != '0002' GROUP BY country"));
  }

  @Test
  void limitedExportHasOnlyTheColumnsOfItsRecords() {
    assertEquals(
        "{\"id\":\"0001\",\"country\":\"DE\",\"note\":\"-5 rabatt\"}",
        shell
            .out(
                "gofka consume orders --filter 'value.id = \"0001\"' -n 1 --columns 'value.*' --json")
            .strip());
  }
}
