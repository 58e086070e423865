package io.gofka.client.admin;

import io.gofka.client.connection.Fault;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What the cluster can tell now.
 *
 * @param faults why parts of the value are missing; empty if the value is complete
 */
public record Partial<T>(T value, List<Fault> faults) {
  public Partial {
    faults = List.copyOf(faults);
  }

  /**
   * @param question goes on after a fault, and passes the fault to its argument
   */
  public static <T> Future<Partial<T>> of(Function<Consumer<Fault>, Future<T>> question) {
    Set<Fault> faults = new LinkedHashSet<>();
    return question.apply(faults::add).map(value -> new Partial<>(value, List.copyOf(faults)));
  }

  /** The partitions of all faults. */
  public Set<TopicPartition> unknownPartitions() {
    return faults.stream()
        .flatMap(fault -> fault.partitions().stream())
        .collect(Collectors.toSet());
  }
}
