package io.gofka.metadata.raft.storage;

import io.gofka.metadata.raft.core.RaftEffect.Persist;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** What a replica needs of its {@link RaftStorage}, which describes the methods. All may block. */
public interface DurableState extends Closeable {
  RaftStorage.Recovered recovered();

  void persist(List<Persist> group) throws IOException;

  void dropPrefix(long beforeIndex) throws IOException;
}
