package io.gofka.cli.tiered;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.protocol.message.VerifyTierResponse;
import io.gofka.protocol.message.VerifyTierResponse.ObjectProblem;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerifyReportTest {
  private final StringWriter out = new StringWriter();

  @Test
  void checkCoversAllPartitionsAndEndsWhileUploadsGoOn() {
    List<String> asked = new ArrayList<>();
    var report = new VerifyReport("t", true, new PrintWriter(out), false);
    new TopicCheck(
            "t",
            true,
            request -> {
              long from = request.fromOffset();
              asked.add(request.folder() + "/" + request.partition() + "@" + from);
              return page(List.of()).nextOffset(from + 10).endOffset(from + 20);
            })
        .run(List.of(), report::add);
    report.finish();
    assertEquals(List.of("/0@0", "f/0@10", "f/1@0", "f/1@10"), asked);
    assertEquals(
        "Topic 't': checked the content of 8 objects with 400 B, and found no problem.",
        out.toString().strip());
    assertFalse(report.hasProblems());
  }

  @Test
  void deletingIsOfferedOnlyForRecordsWhosePieceIsLost() {
    var report = new VerifyReport("t", false, new PrintWriter(out), false);
    report.add(0, page(List.of(problem("a.manifest", "missing", 90))));
    report.add(1, page(List.of(problem("b.log", "missing", 10), problem("c.meta", "damaged", 20))));
    report.add(1, page(List.of(problem("d.log", "unreadable", 30))));
    report.finish();
    assertTrue(out.toString().contains("Partition 1, offsets 0 to 9: b.log is missing."));
    assertEquals(
        List.of("t --partition 1 --before 20"),
        out.toString()
            .lines()
            .filter(line -> line.contains("delete "))
            .map(line -> line.split("delete ")[1])
            .toList());
  }

  @Test
  void onlyALostLastMetaIsNamedAsACauseOfAnUnavailablePartition() {
    var report = new VerifyReport("t", false, new PrintWriter(out), false);
    report.add(0, page(List.of(problem("a.meta", "missing", 10))).endOffset(20));
    report.add(1, page(List.of(problem("b.log", "missing", 20))).endOffset(20));
    report.add(2, page(List.of(problem("c.meta", "unreadable", 20))).endOffset(20));
    report.add(3, page(List.of(problem("d.meta", "missing", 20))).endOffset(20));
    report.finish();
    assertEquals(
        List.of(
            "Partition 3 has lost its last .meta, which a new leader may wait for. If the partition is unavailable, its records can't be deleted: see \"Lost objects\" in docs/tiered.md."),
        out.toString().lines().filter(line -> line.contains("unavailable")).toList());
  }

  @Test
  void jsonCountsAllProblemsAndListsALimitedNumber() {
    int most = VerifyReport.MAX_JSON_PROBLEMS;
    var report = new VerifyReport("t", false, new PrintWriter(out), true);
    report.add(0, page(Collections.nCopies(most + 1, problem("a.log", "missing", 10))));
    report.finish();
    JsonObject json = new JsonObject(out.toString());
    assertEquals(most + 1, json.getInteger("problemCount"));
    assertEquals(most, json.getJsonArray("problems").size());
  }

  private static VerifyTierResponse page(List<ObjectProblem> problems) {
    return new VerifyTierResponse()
        .folder("f")
        .partitionCount(2)
        .objectCount(2)
        .sizeBytes(100)
        .problems(problems);
  }

  private static ObjectProblem problem(String key, String state, long endOffset) {
    return new ObjectProblem().key(key).state(state).endOffset(endOffset);
  }
}
