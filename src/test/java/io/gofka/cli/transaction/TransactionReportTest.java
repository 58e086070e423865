package io.gofka.cli.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gofka.client.OpenTransaction;
import io.gofka.client.OpenTransaction.Partition;
import io.gofka.common.TopicPartition;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A transaction in t-0 and t-1; the leader of t-1 is missing. */
class TransactionReportTest {
  private final TransactionReport report =
      new TransactionReport(
          new OpenTransaction(
              Optional.of("pay"),
              7,
              0,
              OpenTransaction.State.ONGOING,
              Optional.empty(),
              Duration.ZERO,
              Optional.of(Duration.ofMinutes(1)),
              List.of(partition(0, OptionalLong.of(4), 3), partition(1, OptionalLong.empty(), 0))),
          List.of(),
          Set.of(new TopicPartition("t", 1)));

  private static Partition partition(int number, OptionalLong firstOffset, long heldBack) {
    return new Partition(
        new io.gofka.client.TopicPartition("t", number), firstOffset, heldBack, Optional.empty());
  }

  @Test
  void textMarksThePartitionWithoutALeader() {
    StringWriter out = new StringWriter();

    report.print(new PrintWriter(out));

    List<String> lines = out.toString().lines().map(it -> it.replaceAll(" +", " ")).toList();
    assertEquals("pay: ongoing, holds back an unknown number of records", lines.get(0));
    assertEquals(List.of("t 0 4 3 -", "t 1 ? ? ?"), lines.subList(4, 6));
  }

  @Test
  void jsonHasNullAndNotZero() {
    JsonObject json = report.jsonDetailed();

    assertNull(json.getLong("heldBack"));
    assertEquals(3, json.getJsonArray("partitions").getJsonObject(0).getLong("heldBack"));
    assertNull(json.getJsonArray("partitions").getJsonObject(1).getLong("heldBack"));
  }
}
