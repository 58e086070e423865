package io.gofka.metadata.node;

import static io.gofka.common.ProducerIds.FIRST_HIGH_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.command.ProducerIdBlock;
import io.gofka.metadata.node.ProducerIdSupply.BlockWanted;
import io.gofka.metadata.node.ProducerIdSupply.Effect;
import io.gofka.metadata.node.ProducerIdSupply.Given;
import io.gofka.metadata.node.ProducerIdSupply.Refused;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProducerIdSupplyTest {
  private final ProducerIdSupply<String> supply = new ProducerIdSupply<>();

  @Test
  void firstAskersWaitForOneBlockTogether() {
    assertEquals(List.of(new BlockWanted<>()), supply.onAsked("a"));
    assertEquals(List.of(), supply.onAsked("b"));
    assertEquals(
        List.of(new Given<>("a", 500), new Given<>("b", 501)),
        supply.onBlock(new ProducerIdBlock(500, 1000)));
    assertEquals(List.of(new Given<>("c", 502)), supply.onAsked("c"));
  }

  /** A controller that fails later keeps no producer from starting. */
  @Test
  void startAsksForTheFirstBlockBeforeAnybodyNeedsIt() {
    assertEquals(List.of(new BlockWanted<>()), supply.onStart());
    assertEquals(List.of(), supply.onBlock(new ProducerIdBlock(500, 1000)));
    assertEquals(List.of(new Given<>("a", 500)), supply.onAsked("a"));
  }

  @Test
  void nextBlockIsAskedForBeforeTheOldOneIsUsedUp() {
    supply.onAsked("a");
    supply.onBlock(new ProducerIdBlock(0, 1000));
    for (int id = 1; id < 899; id++) {
      assertEquals(List.of(new Given<>("x", id)), supply.onAsked("x"));
    }
    assertEquals(List.of(new Given<>("x", 899), new BlockWanted<>()), supply.onAsked("x"));
    assertEquals(List.of(new Given<>("x", 900)), supply.onAsked("x"));
    assertEquals(List.of(), supply.onBlock(new ProducerIdBlock(5000, 1000)));
    for (int id = 901; id < 1000; id++) {
      assertEquals(List.of(new Given<>("x", id)), supply.onAsked("x"));
    }
    assertEquals(List.of(new Given<>("x", 5000)), supply.onAsked("x"));
  }

  @Test
  void failureRefusesThoseWhoWaitAndTheNextAskerTriesAgain() {
    supply.onAsked("a");
    assertEquals(List.of(new Refused<>("a")), supply.onNoBlock());
    assertEquals(List.of(new BlockWanted<>()), supply.onAsked("b"));
  }

  @Test
  void blocksFromBeforeLostEpochsAreDropped() {
    supply.onStart();
    supply.onBlock(new ProducerIdBlock(0, 1000));

    assertEquals(List.of(new BlockWanted<>()), supply.onImage(2000, 2000));
    assertEquals(List.of(), supply.onAsked("a"));
    assertEquals(List.of(new BlockWanted<>()), supply.onBlock(new ProducerIdBlock(1000, 1000)));
    assertEquals(List.of(new Given<>("a", 2000)), supply.onBlock(new ProducerIdBlock(2000, 1000)));
    assertEquals(List.of(), supply.onImage(3000, 2000));
    assertEquals(List.of(new Given<>("b", 2001)), supply.onAsked("b"));
  }

  @Test
  void bothBlocksAreDroppedWithTheFirstMirror() {
    supply.onStart();
    supply.onBlock(new ProducerIdBlock(0, 10));
    assertEquals(List.of(new Given<>("a", 0), new BlockWanted<>()), supply.onAsked("a"));
    supply.onBlock(new ProducerIdBlock(1000, 1000));
    assertEquals(List.of(), supply.onImage(2000, 0));

    assertEquals(List.of(new BlockWanted<>()), supply.onImage(FIRST_HIGH_ID, 0));
    assertEquals(List.of(), supply.onAsked("b"));
    assertEquals(
        List.of(new Given<>("b", FIRST_HIGH_ID)),
        supply.onBlock(new ProducerIdBlock(FIRST_HIGH_ID, 1000)));
  }

  @Test
  void blockFromBeforeTheFirstMirrorIsDroppedWhenItArrivesLater() {
    supply.onAsked("a");
    assertEquals(List.of(), supply.onImage(FIRST_HIGH_ID, 0));
    assertEquals(List.of(new BlockWanted<>()), supply.onBlock(new ProducerIdBlock(0, 1000)));
    assertEquals(
        List.of(new Given<>("a", FIRST_HIGH_ID)),
        supply.onBlock(new ProducerIdBlock(FIRST_HIGH_ID, 1000)));
  }

  @Test
  void highBlockThatArrivesBeforeTheImageIsKept() {
    supply.onStart();
    supply.onBlock(new ProducerIdBlock(FIRST_HIGH_ID, 1000));
    assertEquals(List.of(), supply.onImage(FIRST_HIGH_ID + 1000, 0));
    assertEquals(List.of(new Given<>("a", FIRST_HIGH_ID)), supply.onAsked("a"));
  }

  @Test
  void waitingIsBounded() {
    for (int i = 0; i < ProducerIdSupply.MAX_WAITING; i++) {
      supply.onAsked("x");
    }
    assertEquals(List.of(new Refused<>("late")), supply.onAsked("late"));
  }

  @Test
  void noIdIsGivenTwiceWhateverHappens() {
    Random random = new Random(11);
    Set<Long> given = new HashSet<>();
    long nextBlock = 0;
    boolean wanted = false;
    for (int i = 0; i < 50_000; i++) {
      List<Effect<String>> effects = List.of();
      int what = random.nextInt(100);
      if (what < 90) {
        effects = supply.onAsked("x");
      } else if (wanted && what < 98) {
        wanted = false;
        effects = supply.onBlock(new ProducerIdBlock(nextBlock, 1000));
        nextBlock += 1000;
      } else if (wanted) {
        wanted = false;
        effects = supply.onNoBlock();
      }
      for (Effect<String> effect : effects) {
        if (effect instanceof Given<String> gift) {
          assertTrue(given.add(gift.producerId()), "id " + gift.producerId());
          assertTrue(gift.producerId() < nextBlock);
        } else if (effect instanceof BlockWanted<String>) {
          assertTrue(!wanted, "a second block is asked for");
          wanted = true;
        } else {
          assertInstanceOf(Refused.class, effect);
        }
      }
    }
    assertTrue(given.size() > 10_000);
  }
}
