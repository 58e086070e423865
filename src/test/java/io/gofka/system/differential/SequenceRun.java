package io.gofka.system.differential;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** Performs a sequence at both clusters, until it ends or their states may have diverged. */
final class SequenceRun {

  private static final Set<String> SUCCESS_OR_UNKNOWN =
      Set.of(Errors.NONE.name(), Session.DISCONNECTED);

  /**
   * @param performed the steps that ran
   * @param exchanges with Kafka
   * @param gofkaExchanges in the same order
   * @param differences that no deviation allows
   */
  record Result(
      Sequence performed,
      List<Exchange> exchanges,
      List<Exchange> gofkaExchanges,
      List<Difference> differences) {
    Optional<Difference> find(String kind) {
      return differences.stream().filter(it -> it.kind().equals(kind)).findFirst();
    }

    String trace() {
      return IntStream.range(0, exchanges.size())
          .mapToObj(i -> describe(exchanges.get(i), gofkaExchanges.get(i)))
          .collect(Collectors.joining("\n"));
    }

    private static String describe(Exchange kafka, Exchange gofka) {
      return kafka.describeRequest()
          + "\n    Kafka: "
          + Exchange.brief(kafka.answer())
          + (Comparison.of(kafka, gofka).isEmpty()
              ? ""
              : "\n    Gofka: " + Exchange.brief(gofka.answer()));
    }
  }

  private record Side(Session session, Requests requests) implements AutoCloseable {
    static Side open(ComparedCluster cluster, Names names, Family family) {
      var session = new Session(cluster, names);
      return new Side(session, family.requests().apply(session));
    }

    List<Exchange> prepare(Sequence sequence) {
      return session.perform(
          sequence.seed(),
          ComparedCluster.ADMIN,
          () -> {
            if (sequence.grantsRights()) {
              Rights.grantSome(session);
            }
            session.awaitMetadata();
            requests.prepare();
          });
    }

    List<Exchange> perform(Sequence.Step step) {
      List<Runnable> weighted =
          requests.actions().stream()
              .flatMap(it -> Collections.nCopies(it.weight(), it.body()).stream())
              .toList();
      return session.perform(step.seed(), step.user(), () -> session.draw().from(weighted).run());
    }

    @Override
    public void close() {
      try (session) {
        session.perform(
            0,
            ComparedCluster.ADMIN,
            () -> {
              session.awaitMetadata(); // Kafka applies some changes that it answers with an error.
              requests.cleanUp();
            });
      }
    }
  }

  private final List<Exchange> exchanges = new ArrayList<>();
  private final List<Exchange> gofkaExchanges = new ArrayList<>();
  private final List<Difference> differences = new ArrayList<>();
  private boolean hasDiverged;

  private SequenceRun() {}

  static Result run(Sequence sequence, ComparedCluster kafkaCluster, ComparedCluster gofkaCluster) {
    var run = new SequenceRun();
    Names names = Names.fresh(sequence.seed());
    int performed = 0;
    try (Side kafka = Side.open(kafkaCluster, names, sequence.family());
        Side gofka = Side.open(gofkaCluster, names, sequence.family())) {
      run.compare(kafka.prepare(sequence), gofka.prepare(sequence));
      while (performed < sequence.steps().size() && !run.hasDiverged) {
        Sequence.Step step = sequence.steps().get(performed++);
        run.compare(kafka.perform(step), gofka.perform(step));
      }
    } catch (RuntimeException | AssertionError failure) {
      System.out.println("Trace of " + sequence + "\n" + run.result(sequence).trace());
      throw new AssertionError(
          "Step " + performed + " of " + sequence + " failed: " + failure, failure);
    }
    return run.result(sequence.with(sequence.steps().subList(0, performed)));
  }

  private Result result(Sequence performed) {
    return new Result(performed, exchanges, gofkaExchanges, differences);
  }

  private void compare(List<Exchange> kafka, List<Exchange> gofka) {
    boolean hasDisconnected = false;
    for (int i = 0; i < Math.min(kafka.size(), gofka.size()) && !hasDiverged; i++) {
      if (kafka.get(i).api() != gofka.get(i).api()) {
        differInRequests(kafka, gofka);
        return;
      }
      exchanges.add(kafka.get(i));
      gofkaExchanges.add(gofka.get(i));
      Comparison.of(kafka.get(i), gofka.get(i)).forEach(this::judge);
      hasDisconnected = kafka.get(i).answer().isTextual() || gofka.get(i).answer().isTextual();
    }
    if (kafka.size() != gofka.size() && !hasDiverged && !hasDisconnected) {
      differInRequests(kafka, gofka);
    }
  }

  /** An action has branched on a state that differs. */
  private void differInRequests(List<Exchange> kafka, List<Exchange> gofka) {
    Function<List<Exchange>, JsonNode> apis =
        side ->
            JsonNodeFactory.instance.textNode(
                side.stream().map(Exchange::apiAndVersion).toList().toString());
    judge(
        new Difference(
            (kafka.isEmpty() ? gofka : kafka).get(0),
            "(requests of the step)",
            apis.apply(kafka),
            apis.apply(gofka),
            null));
    hasDiverged = true;
  }

  private void judge(Difference difference) {
    Optional<Deviation> deviation = Family.deviationFor(difference);
    if (deviation.isPresent()) {
      hasDiverged |=
          deviation.get().endsSequence() && !difference.request().path("validateOnly").asBoolean();
    } else {
      differences.add(difference);
      hasDiverged |= mayChangeState(difference);
    }
  }

  /** A survey goes on after other differences, and so finds more in one run. */
  private static boolean mayChangeState(Difference difference) {
    return !Exchange.onlyReads(difference.exchange().api())
        && Stream.of(difference.kafka(), difference.gofka())
            .anyMatch(side -> SUCCESS_OR_UNKNOWN.contains(side.asText()));
  }
}
