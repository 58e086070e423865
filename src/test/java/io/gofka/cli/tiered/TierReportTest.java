package io.gofka.cli.tiered;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeTiersResponse;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierPartition;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierTopic;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class TierReportTest {
  private static DescribedTierPartition partition(int index, long bytes) {
    return new DescribedTierPartition()
        .index(index)
        .manifestRead(true)
        .startOffset(10)
        .localStartOffset(70)
        .uploadedEndOffset(bytes == 0 ? 0 : 90)
        .bucketBytes(bytes)
        .localBytes(200)
        .waitingBytes(30)
        .oldestWaitingMs(60_500L * (index + 1));
  }

  private static DescribeTiersResponse answer(String broker, DescribedTierPartition... led) {
    var topic = new DescribedTierTopic().name("clicks").folder("b/clicks-2").partitionCount(2);
    return new DescribeTiersResponse()
        .brokers(List.of("n1", "n2", "n3"))
        .broker(broker)
        .bucket("archive")
        .topics(List.of(topic.partitions(List.of(led))));
  }

  private static String text(boolean byPartition, DescribeTiersResponse... answers) {
    StringWriter out = new StringWriter();
    new TierReport(List.of(answers)).print(new PrintWriter(out), byPartition);
    return out.toString().replace("\r", "");
  }

  @Test
  void partitionsAreSummedAndAFormerLeaderIsLeftOut() {
    assertEquals(
        """
        Bucket archive: all 3 brokers reach it.

        TOPIC   IN THE BUCKET  ON THE LEADERS  TO UPLOAD  OLDEST WAITING
        clicks          700 B           400 B       60 B       2 min 1 s
        """,
        text(
            false,
            answer("n1", partition(0, 300)).metadataOffset(2),
            answer("n2", partition(1, 400)),
            answer("n3", partition(0, 1)).metadataOffset(1)));
  }

  private static boolean hasProblem(DescribeTiersResponse last) {
    return new TierReport(List.of(answer("n1", partition(0, 1)), answer("n2"), last)).hasProblem();
  }

  @Test
  void problemOfABrokerAPartitionOrTheUpkeepCounts() {
    assertFalse(hasProblem(answer("n3", partition(1, 1))));
    assertTrue(hasProblem(answer("n3")));
    assertTrue(hasProblem(answer("n3", partition(1, 1).problem("An object is missing."))));
    assertTrue(hasProblem(answer("n3", partition(1, 1)).problem("No answer.")));
    assertTrue(hasProblem(answer("n3", partition(1, 1)).upkeepProblem("Deletions fail.")));
  }

  @Test
  void topicHasItsPartitionsFoldersAndProblems() {
    var restored = partition(0, 300).borrowed(List.of("a/clicks-1"));
    var stuck = partition(1, 0).problem("An object is missing.");
    assertEquals(
        """
        Bucket archive: all 3 brokers reach it.

        PARTITION  FIRST OFFSET  FIRST LOCAL  LAST UPLOADED  IN THE BUCKET  ON THE LEADERS  TO UPLOAD  OLDEST WAITING
                0            10           70             89          300 B           200 B       30 B           1 min
                1            10           70              -            0 B           200 B       30 B       2 min 1 s

        Folder: b/clicks-2
        Also reads: a/clicks-1

        clicks-1: An object is missing.
        """,
        text(true, answer("n1", stuck), answer("n2", restored), answer("n3")));
  }

  @Test
  void foldersOfARestoredTopicAreUnknownUntilEachLeaderHasReadItsManifest() {
    var known = partition(0, 300).borrowed(List.of("a/clicks-1"));
    String unknown =
        "Also reads: a/clicks-1\nAlso reads: unknown for 1 partition. Don't delete an old folder yet.";
    for (var other : List.of(answer("n2"), answer("n2", partition(1, 0).manifestRead(false)))) {
      DescribeTiersResponse[] answers = {answer("n1", known), other};
      assertFalse(text(true, answers).contains("unknown"));
      assertEquals(List.of("a/clicks-1"), borrowed(answers).getList());

      other.topics().get(0).restored(true);
      assertTrue(text(true, answers).contains(unknown), text(true, answers));
      assertNull(borrowed(answers));
    }
  }

  @Test
  void sizeInTheBucketIsUnknownUntilTheLeaderHasReadItsManifest() {
    DescribeTiersResponse[] answers = {
      answer("n1", partition(0, 300), partition(1, 400).bucketBytes(0).manifestRead(false))
    };
    assertTrue(text(false, answers).contains("clicks              ?  "), text(false, answers));
    assertTrue(text(true, answers).contains("89          300 B  "), text(true, answers));
    assertTrue(text(true, answers).contains("89              ?  "), text(true, answers));

    var json = new JsonObject(new TierReport(List.of(answers)).json().encode());
    var topic = json.getJsonArray("topics").getJsonObject(0);
    assertNull(topic.getLong("bucketBytes"));
    assertEquals(300, topic.getJsonArray("partitions").getJsonObject(0).getLong("bucketBytes"));
    assertNull(topic.getJsonArray("partitions").getJsonObject(1).getLong("bucketBytes"));
  }

  private static JsonArray borrowed(DescribeTiersResponse... answers) {
    var json = new JsonObject(new TierReport(List.of(answers)).json().encode());
    return json.getJsonArray("topics").getJsonObject(0).getJsonArray("borrowedFolders");
  }

  @Test
  void problemOfTheBucketIsToldOnceAndSilentBrokersAreNamed() {
    String wrong = "The key is refused.";
    var answers =
        new DescribeTiersResponse[] {
          answer("n1", partition(0, 5).problem(wrong)).problem(wrong), answer("n2").problem(wrong)
        };
    assertEquals(
        """
        Bucket archive: no broker reaches it.
        Broker n1 and 1 other broker: The key is refused.
        Broker n3: No answer: see `gofka cluster`.

        TOPIC   IN THE BUCKET  ON THE LEADERS  TO UPLOAD  OLDEST WAITING
        clicks            5 B           200 B       30 B           1 min

        clicks-1: No leader answers, so its figures and folders are missing.
        """,
        text(false, answers));

    var json = new JsonObject(new TierReport(List.of(answers)).json().encode());
    assertEquals(wrong, json.getJsonArray("brokers").getJsonObject(1).getString("problem"));
    var partitions = json.getJsonArray("topics").getJsonObject(0).getJsonArray("partitions");
    assertEquals(70, partitions.getJsonObject(0).getLong("localStartOffset"));
    assertNull(partitions.getJsonObject(1).getLong("bucketBytes"));
  }

  @Test
  void topicWithoutAnyLeaderHasUnknownFigures() {
    String text = text(false, answer("n1")).replaceAll(" +", " ");
    assertTrue(text.contains("clicks ? ? ? ?"), text);

    var json = new JsonObject(new TierReport(List.of(answer("n1"))).json().encode());
    assertNull(json.getJsonArray("topics").getJsonObject(0).getLong("waitingBytes"));
  }

  @Test
  void brokersWithDifferentBucketsAreNotSaidToReachOne() {
    String text =
        text(false, answer("n1"), answer("n2").bucket("other"), answer("n3").notShared("agree"));
    assertTrue(text.startsWith("The brokers have no common bucket: agree.\n\n"), text);
  }

  @Test
  void clusterWithoutABucketGetsOneSentence() {
    assertEquals(
        "Tiered storage is off: set it.\n",
        text(false, answer("n1").bucket("").notShared("set it")));
  }

  @Test
  void refusalCountsOnlyIfAllBrokersRefuse() {
    var refusal =
        new DescribeTiersResponse()
            .errorCode(ErrorCode.RESOURCE_NOT_FOUND.code())
            .errorMessage("none");

    assertEquals("none", assertThrows(ApiException.class, () -> text(true, refusal)).getMessage());
    assertEquals(
        "archive", new TierReport(List.of(refusal, answer("n1"))).json().getString("bucket"));
  }
}
