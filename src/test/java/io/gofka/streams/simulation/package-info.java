/**
 * Real instances of Streams in one thread and virtual time, on a simulated cluster. A seed decides
 * everything. {@link io.gofka.streams.simulation.StreamsSimulation} has the runs.
 *
 * <p>The classes named {@code Simulated…} stand for {@link io.gofka.streams.access} and the state
 * folder, and are as hard on an instance as those interfaces allow. {@code Shop} is the
 * application, {@code Inputs} its producers, and {@code Nemesis} and {@code Faults} the trouble.
 *
 * <p>{@code Outputs} judges each committed record, {@code Changelogs} each write to a store, and
 * {@code Instances} whether the tasks have come to rest.
 */
package io.gofka.streams.simulation;
