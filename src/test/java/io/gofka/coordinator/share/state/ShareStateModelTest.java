package io.gofka.coordinator.share.state;

import static io.gofka.coordinator.share.state.DeliveryState.ACKNOWLEDGED;
import static io.gofka.coordinator.share.state.DeliveryState.ARCHIVED;
import static io.gofka.coordinator.share.state.DeliveryState.ARCHIVING;
import static io.gofka.coordinator.share.state.DeliveryState.AVAILABLE;
import static io.gofka.coordinator.share.state.ShareState.NOT_SET;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.state.StateOperation.Delete;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.coordinator.share.state.StateOperation.Read;
import io.gofka.coordinator.share.state.StateOperation.Write;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Random operations, which are also delayed and repeated, with changes of the coordinator and
 * pruning in between. Each answer must be that of a model with one entry for each offset.
 */
class ShareStateModelTest {
  private static final int NUM_OFFSETS = 40;
  private static final int STEPS = 300;
  private static final List<ShareKey> KEYS =
      List.of(StateFixture.key("a", 0), StateFixture.key("a", 1), StateFixture.key("b", 0));
  private static final List<DeliveryState> FORWARD =
      List.of(AVAILABLE, ARCHIVING, ARCHIVED, ACKNOWLEDGED);

  @Test
  void stateInMemoryAndAfterReplayIsThatOfTheModel() {
    Seeds.of(1, 10, 3).forEach(seed -> new Run(seed).run());
  }

  private record Cell(DeliveryState state, int count) {
    Cell joined(Cell other) {
      int rank = Math.max(FORWARD.indexOf(state), FORWARD.indexOf(other.state));
      return new Cell(FORWARD.get(rank), Math.max(count, other.count));
    }
  }

  private record Model(
      int stateEpoch, int leaderEpoch, long startOffset, SortedMap<Long, Cell> cells) {
    Model written(Write write) {
      SortedMap<Long, Cell> next = new TreeMap<>(cells);
      for (StateBatch batch : write.batches()) {
        for (long offset = batch.firstOffset(); offset <= batch.lastOffset(); offset++) {
          next.merge(offset, new Cell(batch.deliveryState(), batch.deliveryCount()), Cell::joined);
        }
      }
      long start = Math.max(startOffset, write.startOffset());
      next.headMap(start).clear();
      return new Model(stateEpoch, leaderEpoch, start, next);
    }

    ShareState state() {
      List<StateBatch> batches = new ArrayList<>();
      int complete = 0;
      for (var entry : cells.entrySet()) {
        long offset = entry.getKey();
        Cell cell = entry.getValue();
        long first =
            cell.equals(cells.get(offset - 1))
                ? batches.remove(batches.size() - 1).firstOffset()
                : offset;
        batches.add(new StateBatch(first, offset, cell.state, cell.count));
        complete += cell.state == ACKNOWLEDGED || cell.state == ARCHIVED ? 1 : 0;
      }
      return new ShareState(
          stateEpoch, leaderEpoch, startOffset, startOffset < 0 ? NOT_SET : complete, batches);
    }
  }

  private static final class Run {
    private final Random random;
    private final StateFixture coordinator;
    private final List<StateOperation> earlier = new ArrayList<>();
    private Map<ShareKey, Model> models = new HashMap<>();

    Run(long seed) {
      random = new Random(seed);
      coordinator = new StateFixture(random.nextInt(3) == 0 ? 500 : random.nextInt(6));
    }

    void run() {
      for (int step = 0; step < STEPS; step++) {
        switch (random.nextInt(20)) {
          case 0 -> coordinator.failOver();
          case 1, 2 -> coordinator.passIntervals(1);
          case 3 -> whileTheLogIsSlow();
          default -> {
            StateOperation operation = next();
            assertEquals(apply(operation), coordinator.ask(operation).error(), operation::toString);
          }
        }
        for (ShareKey key : KEYS) {
          assertEquals(
              models.containsKey(key) ? models.get(key).state() : ShareState.NONE,
              coordinator.state(key));
        }
      }
    }

    /** The records are committed late, or lost with their coordinator. */
    private void whileTheLogIsSlow() {
      Map<ShareKey, Model> committed = new HashMap<>(models);
      coordinator.holdLog();
      for (int i = 0; i < 4; i++) {
        StateOperation operation = next();
        ErrorCode expected = apply(operation);
        coordinator.send(operation, result -> assertEquals(expected, result.error()));
        coordinator.passIntervals(random.nextInt(2));
      }
      if (random.nextBoolean()) {
        coordinator.releaseLog();
      } else {
        coordinator.failOver();
        models = committed;
      }
    }

    private StateOperation next() {
      earlier.add(fresh());
      int back = random.nextInt(3) == 0 ? random.nextInt(Math.min(20, earlier.size())) : 0;
      return earlier.get(earlier.size() - 1 - back);
    }

    private StateOperation fresh() {
      ShareKey key = KEYS.get(random.nextInt(KEYS.size()));
      Model model = models.get(key);
      int kind = random.nextInt(40);
      if (model == null || kind == 0) {
        return new Initialize(key, model == null ? 1 : model.stateEpoch + 1, random.nextInt(4) - 1);
      }
      if (kind == 1) {
        return new Delete(key, model.stateEpoch);
      }
      if (kind < 5 || model.leaderEpoch == NOT_SET) {
        return new Read(key, model.leaderEpoch + 1);
      }
      List<StateBatch> batches = new ArrayList<>();
      for (int i = random.nextInt(4); i > 0; i--) {
        int first = random.nextInt(NUM_OFFSETS);
        batches.add(
            new StateBatch(
                first,
                first + random.nextInt(6),
                FORWARD.get(random.nextInt(4)),
                random.nextInt(4)));
      }
      long startOffset = random.nextBoolean() ? NOT_SET : model.startOffset + random.nextInt(3);
      return new Write(key, model.stateEpoch, model.leaderEpoch, startOffset, NOT_SET, batches);
    }

    private ErrorCode apply(StateOperation operation) {
      ShareKey key = operation.key();
      Model model = models.get(key);
      int stateEpoch = model == null ? NOT_SET : model.stateEpoch;
      if (operation instanceof Initialize initialize) {
        if (initialize.stateEpoch() > stateEpoch) {
          models.put(
              key,
              new Model(
                  initialize.stateEpoch(), NOT_SET, initialize.startOffset(), new TreeMap<>()));
        }
        return initialize.stateEpoch() < stateEpoch ? ErrorCode.FENCED_STATE_EPOCH : ErrorCode.NONE;
      }
      if (operation instanceof Delete delete) {
        if (delete.stateEpoch() < stateEpoch) {
          return ErrorCode.FENCED_STATE_EPOCH;
        }
        models.remove(key);
        return ErrorCode.NONE;
      }
      return model == null ? ErrorCode.GROUP_ID_NOT_FOUND : applyOfLeader(operation, model);
    }

    private ErrorCode applyOfLeader(StateOperation operation, Model model) {
      int leaderEpoch =
          operation instanceof Read read ? read.leaderEpoch() : ((Write) operation).leaderEpoch();
      if (leaderEpoch < model.leaderEpoch) {
        return ErrorCode.FENCED_LEADER_EPOCH;
      }
      if (operation instanceof Write write) {
        if (write.stateEpoch() != model.stateEpoch || leaderEpoch != model.leaderEpoch) {
          return ErrorCode.FENCED_STATE_EPOCH;
        }
        models.put(write.key(), model.written(write));
      } else {
        models.put(
            operation.key(),
            new Model(model.stateEpoch, leaderEpoch, model.startOffset, model.cells));
      }
      return ErrorCode.NONE;
    }
  }
}
