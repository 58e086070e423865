package io.gofka.streams.instance;

import io.gofka.streams.state.HeapStore;
import io.gofka.streams.state.Store;
import java.util.Optional;
import java.util.UUID;

/** Opens the store of an instance: once, on a worker. The instance closes it. */
public interface StoreOpener {
  StoreOpener HEAP = application -> new Opened(new HeapStore(), Optional.empty());

  /**
   * @param id is kept with the state, for the transactional id of an instance without a name
   * @param close closes the store, and what it lies in
   */
  record Opened(Store store, Optional<UUID> id, Runnable close) {
    public Opened(Store store, Optional<UUID> id) {
      this(store, id, store::close);
    }
  }

  /**
   * @param application its identity, which a reset changes. State of another one is deleted.
   */
  Opened open(UUID application);
}
