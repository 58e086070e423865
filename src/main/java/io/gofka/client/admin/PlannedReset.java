package io.gofka.client.admin;

import io.gofka.client.OffsetReset;
import io.smallrye.mutiny.Uni;
import java.util.List;

/** An {@link OffsetReset} that also tells how many records are read again or skipped. */
public final class PlannedReset implements OffsetReset {
  private final List<PartitionReset> partitions;
  private final String sentence;
  private final Uni<Void> action;

  PlannedReset(List<PartitionReset> partitions, String sentence, Uni<Void> action) {
    this.partitions = partitions;
    this.sentence = sentence;
    this.action = action;
  }

  /** The partitions that these plans change. */
  public static List<PartitionReset> partitionsOf(List<PlannedReset> plans) {
    return plans.stream().flatMap(plan -> plan.partitions.stream()).toList();
  }

  /** The same reset, described by another sentence. */
  public PlannedReset saying(String other) {
    return new PlannedReset(partitions, other, action);
  }

  @Override
  public List<Change> changes() {
    return partitions.stream().map(PartitionReset::change).toList();
  }

  @Override
  public Uni<Void> apply() {
    return action;
  }

  @Override
  public String toString() {
    return sentence;
  }
}
