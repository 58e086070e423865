package io.gofka.cli.cluster;

import io.gofka.cli.text.TextTable;
import io.gofka.common.Counts;
import io.gofka.common.Words;
import io.gofka.tools.election.Election;
import io.gofka.tools.election.Election.Replica;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The logs of the partitions that get a leader without some brokers. */
record ElectionReport(Set<Integer> without, List<Election> elections) {
  private static final int MAX_PRINTED = 200;

  void print(PrintWriter out) {
    TextTable table =
        new TextTable(
                "PARTITION", "BROKER", "WAS IN SYNC", "LOG", "END OFFSET", "LAST EPOCH", "RESULT")
            .numbers("END OFFSET", "LAST EPOCH");
    for (Election election : elections.stream().limit(MAX_PRINTED).toList()) {
      for (Replica replica : election.replicas()) {
        table.add(
            election.partition(),
            replica.brokerId(),
            replica.wasInSync() ? "yes" : "no",
            replica.log().name().toLowerCase(Locale.ROOT).replace('_', ' '),
            replica.endOffset() < 0 ? "?" : replica.endOffset(),
            replica.lastEpoch() < 0 ? "-" : replica.lastEpoch(),
            result(election, replica.brokerId()));
      }
    }
    table.print(out);
    if (elections.size() > MAX_PRINTED) {
      out.println(
          "And "
              + Counts.of(elections.size() - MAX_PRINTED, "more partition")
              + "; --dry-run --json lists all.");
    }
    out.println();
    out.println(
        "Elects the leaders of %s without %s."
            .formatted(Counts.of(elections.size(), "partition"), Words.named("broker", without)));
    out.println(
        "Records that the new leaders lack leave their topics, even if they were acknowledged. New records reuse those offsets.");
    out.println(
        "A broker that still has such records sets them aside when it follows the new leader; see 'gofka set-aside'.");
  }

  private String result(Election election, int brokerId) {
    if (brokerId == election.leader()) {
      return "leads";
    }
    return without.contains(brokerId) ? "given up" : "follows";
  }

  JsonObject json(List<Election> waiting, int changed) {
    return new JsonObject()
        .put("without", new JsonArray(List.copyOf(without)))
        .put("elections", new JsonArray(elections.stream().map(ElectionReport::json).toList()))
        .put("waiting", new JsonArray(waiting.stream().map(ElectionReport::json).toList()))
        .put("changed", changed);
  }

  private static JsonObject json(Election election) {
    JsonObject json =
        new JsonObject()
            .put("topic", election.partition().topic())
            .put("partition", election.partition().partition());
    if (election.waits()) {
      json.put("reason", election.reason().map(Enum::name).orElse(null))
          .put("awaited", new JsonArray(election.awaited()));
    } else {
      json.put("leader", election.leader());
    }
    return json.put(
        "replicas", new JsonArray(election.replicas().stream().map(ElectionReport::json).toList()));
  }

  private static JsonObject json(Replica replica) {
    return new JsonObject()
        .put("broker", replica.brokerId())
        .put("wasInSync", replica.wasInSync())
        .put("log", replica.log().name())
        .put("endOffset", replica.endOffset() < 0 ? null : replica.endOffset())
        .put("lastEpoch", replica.lastEpoch() < 0 ? null : replica.lastEpoch());
  }
}
