package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.simulation.World.SECONDS;

import io.gofka.client.value.StoredRecord;
import io.gofka.simulation.Violation;
import io.gofka.simulation.World;
import io.gofka.support.Seeds;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** One run of the shop, from its empty cluster until everything has ended. */
final class Run {
  private static final long MAX_EVENTS = 3_000_000;

  /** After the faults, all output is there and the tasks are at rest within this time. */
  private static final long SETTLE_MICROS = 90 * SECONDS;

  /** So long they must stay at rest. */
  private static final long REST_MICROS = 3 * SECONDS;

  final World world;
  final Faults faults;
  final SimulatedCluster cluster;
  final Instances instances;
  final Inputs inputs;

  /** Of the instances that start from here on. */
  Shop.Version version = Shop.Version.FIRST;

  private final Map<SimulatedProcess, Shop> shops = new HashMap<>();
  private final CommittedDrops drops = new CommittedDrops(Shop.NAME);
  private Outputs outputs;

  Run(long seed, int maxPartitions) {
    world = new World(seed, Seeds.isReplay(), MAX_EVENTS);
    faults = new Faults(world);
    cluster = new SimulatedCluster(world, faults, this::onCommitted);
    instances = new Instances(cluster);
    inputs = new Inputs(cluster, maxPartitions);
  }

  private void onCommitted(StoredRecord record) {
    drops.onCommitted(record);
    if (outputs != null) {
      outputs.onCommitted(record);
    }
  }

  /**
   * After the inputs have been planned.
   *
   * @param last the version that all instances have in the end
   * @param troubles starts instances, and lets time pass
   * @return a hash of all that has happened
   */
  long play(Shop.Version last, Runnable troubles) {
    outputs = new Outputs(inputs, last);
    try {
      troubles.run();
      world.trace("the faults end");
      faults.end();
      settle(world, this::unfinished);
      requireAnswers();
      instances.closeAll();
      outputs
          .missing()
          .ifPresent(
              what -> {
                throw new Violation("closing changes no output", what);
              });
      drops.requireLate("aggregate per-account", Shop.ACCOUNT_LATE.name());
      drops.requireLate("aggregate per-customer", Shop.CUSTOMER_LATE.name());
      return world.hash();
    } finally {
      if (world.tracing()) {
        System.out.println(world.lastTrace());
      }
    }
  }

  private void requireAnswers() {
    List<Future<Long>> answers =
        instances.running().stream().map(machine -> query(machine.life().orElseThrow())).toList();
    // A leader may still be away. Each query ends by itself, at the latest after its timeout.
    while (!Future.join(answers).isComplete()) {
      world.runUntil(world.nowMicros() + 100 * MILLIS);
    }
    if (!Future.all(answers).succeeded()) {
      throw new Violation("after the faults, each instance answers queries", answers.toString());
    }
  }

  /** An instance that has been fenced is started again, as by a supervisor. */
  private Optional<String> unfinished() {
    instances.all().stream().filter(machine -> machine.life().isEmpty()).forEach(this::start);
    return instances.unrest().or(outputs::missing);
  }

  /** Lets time pass until nothing has been left to do for a while. */
  static void settle(World world, Supplier<Optional<String>> unfinished) {
    long deadline = world.nowMicros() + SETTLE_MICROS;
    long busyAt = world.nowMicros();
    while (world.nowMicros() < busyAt + REST_MICROS) {
      world.runUntil(world.nowMicros() + 500 * MILLIS);
      Optional<String> left = unfinished.get();
      if (left.isPresent() && world.nowMicros() > deadline) {
        throw new Violation("after the faults, everything ends", left.get());
      }
      busyAt = left.isPresent() ? world.nowMicros() : busyAt;
    }
  }

  void start(Machine machine) {
    machine.start(
        process -> {
          Shop shop = new Shop(version, order -> call(process, order));
          shops.put(process, shop);
          return shop.topology();
        });
  }

  private Uni<Shop.Order> call(SimulatedProcess process, Shop.Order order) {
    return Uni.createFrom()
        .emitter(
            answer ->
                process.after(
                    10 * faults.delayMicros(),
                    () -> {
                      if (faults.failsCall()) {
                        answer.fail(new IllegalStateException("the service is away"));
                      } else {
                        answer.complete(order);
                      }
                    }));
  }

  /**
   * Asks for the orders of a customer. The query may fail, but not tell what isn't so. Only an
   * instance that doesn't know yet that another has its instance id may answer with older state.
   */
  Future<Long> query(Machine.Life asked) {
    String customer = "c" + world.between(0, Inputs.CUSTOMERS - 1);
    long least =
        instances.all().stream().anyMatch(Machine::hasFormerOwner) ? 0 : outputs.count(customer);
    Promise<Long> answer = Promise.promise();
    asked
        .running
        .get(shops.get(asked.process).counts(), customer)
        .map(count -> count.orElse(0L))
        .invoke(
            count -> {
              if (count < least || count > outputs.count(customer)) {
                throw new Violation(
                    "a query sees what is committed, and nothing older",
                    "%s is told %s for %s, which has gone from %s to %s"
                        .formatted(asked.process, count, customer, least, outputs.count(customer)));
              }
            })
        .subscribe()
        .with(answer::complete, answer::fail);
    return answer.future();
  }
}
