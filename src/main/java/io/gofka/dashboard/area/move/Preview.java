package io.gofka.dashboard.area.move;

import io.gofka.tools.balance.BalancePlan;
import io.gofka.tools.balance.BalancePlan.Share;
import io.gofka.tools.balance.Proposal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A plan as the page shows it.
 *
 * @param plan the id by which it is started
 * @param partitions number of all moves; {@code moves} has only the first ones
 * @param moving number of partitions that are already being moved
 */
record Preview(
    String plan,
    String title,
    int partitions,
    long bytesToCopy,
    int moving,
    List<Broker> brokers,
    List<Move> moves,
    List<String> obstacles,
    List<String> warnings) {
  private static final int MAX_MOVES_SHOWN = 1_000;

  /**
   * @param state balanced, fenced, cordoned or drained
   */
  record Broker(int id, Optional<String> rack, String state, Share before, Share after) {}

  record Move(
      String partition,
      Optional<Integer> leader,
      List<Integer> from,
      List<Integer> to,
      long bytes) {}

  static Preview of(String id, String title, Proposal proposal) {
    BalancePlan plan = proposal.plan();
    return new Preview(
        id,
        title,
        plan.moves().size(),
        plan.copiedBytes(),
        proposal.moving(),
        proposal.load().brokers().stream()
            .map(
                it ->
                    new Broker(
                        it.id(),
                        it.rack(),
                        it.participation().name().toLowerCase(Locale.ROOT),
                        plan.before().get(it.id()),
                        plan.after().get(it.id())))
            .toList(),
        plan.moves().stream()
            .limit(MAX_MOVES_SHOWN)
            .map(
                it ->
                    new Move(
                        it.partition().toString(),
                        Optional.ofNullable(proposal.leaders().get(it.partition())),
                        it.from(),
                        it.to(),
                        it.copiedBytes()))
            .toList(),
        proposal.obstacles(),
        proposal.warnings());
  }
}
