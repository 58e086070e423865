/**
 * State as bytes. A {@link io.gofka.streams.state.Store} only ever has what is committed, together
 * with the changelog offset up to which it has it. A task reads it through a {@link
 * io.gofka.streams.state.BatchedState}, which has its changes that aren't committed yet.
 *
 * <p>The store is on the heap, or in RocksDB in a {@link io.gofka.streams.state.StateFolder}. That
 * library is optional: only the classes whose names begin with {@code Rocks} may use it.
 *
 * <p>{@link io.gofka.streams.state.StateFormat} says what the keys of a changelog are; {@link
 * io.gofka.streams.state.TimedState} finds the entries that are due.
 */
package io.gofka.streams.state;
