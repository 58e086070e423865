/**
 * The runtime that all coordinators share. Each coordinator keeps its state in an internal topic;
 * that of groups, for example, is {@code __consumer_offsets}.
 *
 * <p>Read {@link io.gofka.coordinator.runtime.StateMachine} first, then {@link
 * io.gofka.coordinator.runtime.Step}. {@link io.gofka.coordinator.runtime.CoordinatorVerticle} has
 * one {@code PartitionCoordinatorShell} for each partition of the topic that this broker leads. It
 * loads the log into a state machine and carries out the effects that {@link
 * io.gofka.coordinator.runtime.CoordinatorCore} returns.
 *
 * <p>To write a coordinator: a {@link io.gofka.coordinator.runtime.StateMachine} with a method for
 * each request, which ends in {@code step.commit} or {@code step.answer}; a {@link
 * io.gofka.coordinator.runtime.RecordCodec} for its records; and a subclass of {@link
 * io.gofka.coordinator.runtime.CoordinatorVerticle} that names the topic and the bus addresses.
 * {@code CounterVerticle} in the tests is a small one. The node deploys it on a control loop.
 */
package io.gofka.coordinator.runtime;
