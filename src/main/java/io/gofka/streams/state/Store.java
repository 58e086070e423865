package io.gofka.streams.state;

import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Map;

/**
 * The committed state of an instance. A partition of a state is known by its changelog partition.
 *
 * <p>For several threads, of which one at a time writes or drops a given partition. All methods may
 * block, and fail with {@link StoreException}.
 */
public interface Store extends AutoCloseable {
  /** One partition of a state; empty and without a checkpoint if nothing has been written. */
  StoredState state(TopicPartition changelog);

  /** After a crash, all of these are there or none; and if they are, so are all earlier ones. */
  void write(List<StateWrite> writes);

  /** Of all partitions that have been written. */
  Map<TopicPartition, Checkpoint> checkpoints();

  /** Deletes the entries and the checkpoint. A {@link StoredState} of it is empty afterwards. */
  void drop(TopicPartition changelog);

  @Override
  void close();
}
