package io.gofka.streams.simulation;

import static io.gofka.simulation.World.SECONDS;
import static io.gofka.streams.Aggregate.count;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.simulation.QuietLogs;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries to an instance whose task may have moved without its knowledge. */
@ExtendWith(QuietLogs.class)
class FrozenInstanceTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");

  private final Streams app = Streams.named(Shop.NAME);
  private final Table<String, Long> counts = app.stream(IN).aggregate("n", count());
  private Scene scene;
  private Scene.Started owner;

  private void countOnce(long seed) {
    scene = new Scene(seed, 1, IN);
    owner = scene.start(app);
    scene.send(IN.record("a", "").partition(0));
    scene.pass(5);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2})
  void instanceThatWakesUpGetsItsAnswerFromTheNewOwner(long seed) {
    countOnce(seed);
    scene.start(app);
    scene.pass(5);
    owner.process().pause(20 * SECONDS);
    owner.process().cutOff(SimulatedProcess.Peer.GROUP, 22 * SECONDS);
    scene.pass(15);
    scene.send(IN.record("a", "").partition(0));

    assertEquals(Optional.of(2L), scene.answer(owner.running().get(counts, "a")));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2})
  void instanceThatIsCutOffFromItsGroupAnswersNoOtherInstance(long seed) {
    countOnce(seed);
    // A paused instance doesn't commit, and so doesn't learn from a refusal either.
    owner.running().pause();
    owner.process().cutOff(SimulatedProcess.Peer.GROUP, 600 * SECONDS);
    Scene.Started next = scene.start(app);
    scene.pass(20);
    Scene.Started asker = scene.start(app);
    scene.pass(5);
    scene.send(IN.record("a", "").partition(0));
    next.process().pause(5 * SECONDS);

    assertEquals(Optional.of(2L), scene.answer(asker.running().get(counts, "a")));
  }

  @Test
  void queriesOutlastAShortOutageOfTheCoordinatorAndFailByNameInALongOne() {
    countOnce(0);
    owner.running().pause();
    owner.process().cutOff(SimulatedProcess.Peer.GROUP, 60 * SECONDS);
    scene.pass(5);
    assertEquals(Optional.of(1L), scene.answer(owner.running().get(counts, "a")));

    scene.pass(5);
    Throwable failure =
        assertThrows(
                CompletionException.class, () -> scene.answer(owner.running().get(counts, "a")))
            .getCause();
    assertInstanceOf(GofkaException.Unavailable.class, failure);
    assertTrue(failure.getMessage().contains("may have moved"), failure::getMessage);
    assertEquals(Optional.of(1L), scene.answer(owner.running().get(counts, "a")));
  }
}
