package io.gofka.cli.mirror;

import static io.gofka.mirror.status.DescribedMirrors.mirror;
import static io.gofka.mirror.status.DescribedMirrors.partition;
import static io.gofka.mirror.status.DescribedMirrors.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.mirror.plan.MirrorPlan.Kind;
import io.gofka.mirror.status.MirrorStatus;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.MirrorProblem;
import io.gofka.protocol.message.DescribeMirrorsResponse.MirrorRound;
import io.gofka.tools.admin.MirrorParts;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** From the answers of several brokers to the text. */
class MirrorReportTest {
  private static MirrorStatus status(DescribedMirror... ofBrokers) {
    var answers =
        Stream.of(ofBrokers).map(it -> new DescribeMirrorsResponse().mirrors(List.of(it)));
    return MirrorStatus.of(MirrorParts.merge(answers.toList()).get(0));
  }

  private static String text(MirrorStatus status) {
    StringWriter text = new StringWriter();
    MirrorReport.print(status, new PrintWriter(text));
    return text.toString().replace(System.lineSeparator(), "\n");
  }

  private static MirrorRound round(Kind kind, String topic, String message) {
    return new MirrorRound()
        .problems(List.of(new MirrorProblem().kind(kind.name()).topic(topic).message(message)));
  }

  @Test
  void lagsOfAllBrokersAreJoinedWithoutThoseOfAReplacedLeader() {
    MirrorStatus status =
        status(
            mirror(
                topic("clicks", 2, partition(0, 1_204_000, 48_900)),
                topic("orders", 1, partition(0, 0, 400).leaderEpoch(1))),
            mirror(
                    topic("clicks", 2, partition(1, 311, 2_000)),
                    topic("orders", 1, partition(0, 77, 90_000)))
                .lastRound(new MirrorRound().offsetsAgeMs(2_100).groupCount(2)));
    assertEquals(
        """
        old: copying from kafka-1:9092, 1,204,311 offsets behind; group offsets copied 2 s ago

        TOPIC   PARTITIONS  STATE    OFFSETS BEHIND  TIME BEHIND
        clicks           2  copying       1,204,311         48 s
        orders           1  copying               0          0 s
        """,
        text(status));
    assertEquals(
        List.of(
            "Mirror 'old' copies 2 topics (3 partitions) and the offsets of 2 groups from kafka-1:9092."),
        MirrorReport.created(status));
  }

  @Test
  void lagIsUnknownWithoutALeaderOrAnAnswerOfTheSource() {
    MirrorStatus status =
        status(
            mirror(
                topic("clicks", 2, partition(0, 0, 0)),
                topic("new", 2, partition(0, 0, 0), partition(1, -1, -1))
                    .storedCompleteAgeMs(7_000),
                topic("orders", 1)));
    assertEquals(
        """
        old: copying from kafka-1:9092, lag unknown

        TOPIC   PARTITIONS  STATE    OFFSETS BEHIND  TIME BEHIND
        clicks           2  copying         unknown      unknown
        new              2  copying         unknown          7 s
        orders           1  copying         unknown      unknown

        clicks and 1 other topic: The lag is unknown, because a partition's leader here doesn't answer.
        """,
        text(status));
    JsonObject json = MirrorReport.json(status);
    assertNull(json.getValue("recordsBehind"));
    assertEquals(7_000, json.getJsonArray("topics").getJsonObject(1).getLong("timeBehindMs"));
  }

  @Test
  void pausedMirrorTellsHowOldItsFiguresAre() {
    var stale = partition(0, 212, 250_000).answerAgeMs(240_000).problem("no answer");
    assertEquals(
        """
        old: paused, not copying from kafka-1:9092, 212 offsets behind as of 4 min ago

        TOPIC   PARTITIONS  STATE   OFFSETS BEHIND  TIME BEHIND
        orders           1  paused             212   4 min 10 s

        The login is refused. The brokers keep trying. `gofka mirror set` changes the source's address and the login.
        """,
        text(
            status(
                mirror(topic("orders", 1, stale))
                    .lastRound(round(Kind.PAUSED, "", "The login is refused")))));
  }

  @Test
  void eachTopicThatNeedsTheUserHasCauseAndRemedy() {
    var stopped = topic("a", 1).state(State.STOPPED.code()).stopReason(StopReason.DELETED.code());
    assertEquals(
        """
        old: copying from kafka-1:9092, 0 offsets behind; 1 paused; 1 unsure; 1 stopped: deleted; 1 name taken; 1,040 offsets skipped

        TOPIC  PARTITIONS  STATE             OFFSETS BEHIND  TIME BEHIND
        a               1  stopped: deleted               -            -
        b               -  name taken                     -            -
        c               1  unsure                         0          0 s
        d               1  paused                         0          0 s

        a: It is gone. Keep the records with `gofka mirror promote --force`, or delete the topic here to copy it again.
        b: Topic b exists here.
        c: It was behind, and the source's compaction may hide deletions or lost records. Run `gofka mirror verify`. If that finds a difference, delete the topic here.
        d: d-0 has no leader.
        d: The source deleted records before they were copied. Skipped: 1,040. A longer retention there prevents this.
        """,
        text(
            status(
                mirror(
                        stopped.detail("It is gone."),
                        topic("c", 1, partition(0, 0, 0)).unsure(true),
                        topic("d", 1, partition(0, 0, 0).problem("d-0 has no leader"))
                            .skipped(1_040))
                    .lastRound(round(Kind.NAME_TAKEN, "b", "Topic b exists here.")))));
  }
}
