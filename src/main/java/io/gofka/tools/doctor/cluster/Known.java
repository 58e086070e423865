package io.gofka.tools.doctor.cluster;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a cluster has told about one subject.
 *
 * @param gaps a sentence for each part that is missing; empty if the items are complete
 */
public record Known<T>(List<T> items, List<String> gaps) {
  public Known {
    items = List.copyOf(items);
    gaps = List.copyOf(gaps);
  }

  static <T> Known<T> all(List<T> items) {
    return new Known<>(items, List.of());
  }

  static <T> Known<T> none(String why) {
    return new Known<>(List.of(), List.of(why));
  }

  Known<T> plus(Known<T> more) {
    return new Known<>(
        Stream.concat(items.stream(), more.items.stream()).toList(),
        Stream.concat(gaps.stream(), more.gaps.stream()).distinct().toList());
  }
}
