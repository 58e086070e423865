package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.list;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.streams.Streams;
import io.gofka.streams.operator.Envelope;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The left task of a join by a foreign key, whose rows change while answers are on their way. */
class ForeignKeyAnswersTest {
  private final OwnedTask task;

  ForeignKeyAnswersTest() {
    Streams app = Streams.named("app");
    app.table(Topic.ofStrings("left"))
        .join(
            "x",
            app.table(Topic.ofStrings("right")),
            row -> row.substring(0, 1),
            (left, right) -> left + "+" + right,
            Codec.string())
        .to(Topic.ofStrings("out"));
    task = new OwnedTask(app);
    task.fetch("app.x.answers");
  }

  private List<String> answer(char foreignKey, char row) {
    byte[] answer = {2, (byte) foreignKey, 2, (byte) row};
    task.fetchValue("app.x.answers", "k", new Envelope.Data(9, null, answer).encode());
    return task.output();
  }

  @Test
  void answerForAForeignKeyThatTheRowNoLongerHasIsDropped() {
    task.fetch("left", "k=f1@1", "k=g2@2");

    assertEquals(list("k=g2+G@9"), answer('g', 'G'));
    assertEquals(List.of(), answer('f', 'F'));
  }

  @Test
  void answerDoesNotBringADeletedRowBack() {
    task.fetch("left", "k=f1@1", "k=null@2");

    assertEquals(List.of(), answer('f', 'F'));
  }

  @Test
  void answerIsJoinedWithTheRowAsItIsWhenItComes() {
    task.fetch("left", "k=f1@1", "k=f2@2");

    assertEquals(list("k=f2+F@9"), answer('f', 'F'));
    assertEquals(List.of(), answer('f', 'F'));
  }
}
