package io.gofka.streams.state;

import java.util.List;
import java.util.Optional;

/** One partition of a state in a {@link Store}. Nobody changes the arrays that it returns. */
public interface StoredState {
  /** {@code null} when there is none. */
  byte[] get(Bytes key);

  /** The first entries of a range, in the order of their keys; fewer only at its end. */
  List<StateEntry> scan(KeyRange range, int limit);

  Optional<Checkpoint> checkpoint();
}
