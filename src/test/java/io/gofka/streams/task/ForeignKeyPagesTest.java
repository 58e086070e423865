package io.gofka.streams.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Streams;
import io.gofka.streams.operator.Envelope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The right task of a join by a foreign key, when many rows name one row. */
class ForeignKeyPagesTest {
  private static final int ROWS = 1_000;

  private final OwnedTask task;

  ForeignKeyPagesTest() {
    Streams app = Streams.named("app");
    app.table(Topic.ofStrings("left"))
        .join("x", app.table(Topic.ofStrings("right")), row -> row, String::concat, Codec.string())
        .changes()
        .grace(Duration.ZERO)
        .sorted("needs-marks");
    task = new OwnedTask(app, 1, 1);
    task.fetch("right");
    for (int i = 0; i < ROWS; i++) {
      task.fetchValue(
          "app.x.requests", "f", new Envelope.Data(1, null, OwnedTask.bytes("\1" + i)).encode());
    }
    task.fetchMark("app.x.requests", 1, 0, 900_000, false);
    task.runAndCommit();
  }

  private SealedBatch step() {
    task.run(1, Task.Mode.ALL);
    return task.commit(task.seal());
  }

  /** The left key and the last letter of the right row. */
  private static List<String> answers(SealedBatch batch) {
    return OwnedTask.recordsTo("app.x.answers", batch)
        .map(
            record -> {
              var stored =
                  new StoredRecord(
                      record.topic(), 0, 0, 0, record.key(), record.value(), List.of());
              var data = (Envelope.Data) Envelope.of(stored);
              return OwnedTask.text(record.key())
                  + "="
                  + (char) data.after()[data.after().length - 1]
                  + "@"
                  + data.timestampMs();
            })
        .toList();
  }

  private static List<String> toEachRow(String answer) {
    return IntStream.range(0, ROWS)
        .mapToObj(String::valueOf)
        .sorted()
        .map(key -> key + "=" + answer)
        .toList();
  }

  @Test
  void eachStepAnswersAPageAndARestartGoesOnBehindIt() {
    task.fetch("right", "f=" + "a".repeat(900) + "@5");
    List<String> all = new ArrayList<>();
    for (List<String> page = answers(step()); !page.isEmpty(); page = answers(step())) {
      assertTrue(page.size() < 100, page.size() + " answers in one step");
      all.addAll(page);
      task.run(1, Task.Mode.ALL);
      task.openAgain();
    }
    assertEquals(toEachRow("a@5"), all);
  }

  @Test
  void offsetNamesThePagesThatAreLeft() {
    task.fetch("right", "f=a@5");
    assertEquals(
        "gofka-streams/1 900000 waiting pages@0-0",
        step().offsets().get(new TopicPartition("app.x.requests", 0)).metadata());
  }

  @Test
  void nextChangeWaitsForTheLastPage() {
    task.fetch("right", "f=a@5", "f=b@6");
    assertEquals(
        Stream.concat(toEachRow("a@5").stream(), toEachRow("b@6").stream()).toList(),
        answers(task.runAndCommit()));
  }
}
