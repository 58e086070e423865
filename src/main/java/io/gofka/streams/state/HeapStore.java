package io.gofka.streams.state;

import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** State on the heap, for as long as the process runs. */
public final class HeapStore implements Store {
  private final Map<TopicPartition, Partition> partitions = new ConcurrentHashMap<>();

  @Override
  public StoredState state(TopicPartition changelog) {
    return partition(changelog);
  }

  private Partition partition(TopicPartition changelog) {
    return partitions.computeIfAbsent(changelog, any -> new Partition());
  }

  @Override
  public void write(List<StateWrite> writes) {
    writes.forEach(write -> partition(write.changelog()).write(write));
  }

  @Override
  public Map<TopicPartition, Checkpoint> checkpoints() {
    Map<TopicPartition, Checkpoint> all = new TreeMap<>();
    partitions.forEach(
        (changelog, state) -> state.checkpoint().ifPresent(at -> all.put(changelog, at)));
    return all;
  }

  @Override
  public void drop(TopicPartition changelog) {
    partition(changelog).clear();
  }

  @Override
  public void close() {
    partitions.values().forEach(Partition::clear);
  }

  private static final class Partition implements StoredState {
    private volatile Map<Bytes, byte[]> values = new ConcurrentHashMap<>();
    private volatile Checkpoint checkpoint;

    /** Only from the first scan on: most tables are never scanned, and order costs the most. */
    private NavigableSet<Bytes> order;

    synchronized void write(StateWrite write) {
      for (StateEntry entry : write.entries()) {
        if (entry.value() == null) {
          if (values.remove(entry.key()) != null && order != null) {
            order.remove(entry.key());
          }
        } else if (values.put(entry.key(), entry.value()) == null && order != null) {
          order.add(entry.key());
        }
      }
      checkpoint = write.checkpoint();
    }

    synchronized void clear() {
      values = new ConcurrentHashMap<>();
      order = null;
      checkpoint = null;
    }

    @Override
    public byte[] get(Bytes key) {
      return values.get(key);
    }

    @Override
    public synchronized List<StateEntry> scan(KeyRange range, int limit) {
      if (order == null) {
        order = new TreeSet<>(values.keySet());
      }
      List<StateEntry> entries = new ArrayList<>();
      for (Bytes key : order.tailSet(range.from(), true)) {
        if (entries.size() == limit || range.endsBefore(key)) {
          break;
        }
        entries.add(new StateEntry(key, values.get(key)));
      }
      return entries;
    }

    @Override
    public Optional<Checkpoint> checkpoint() {
      return Optional.ofNullable(checkpoint);
    }
  }
}
