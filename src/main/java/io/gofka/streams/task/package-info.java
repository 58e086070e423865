/**
 * One partition of a subtopology, without I/O other than its store, and without clock or threads.
 *
 * <p>{@link io.gofka.streams.task.Task} is the whole of it. {@code Input} has the records and the
 * time of one input partition, {@code Stage} one operator with its time, {@code CallQueue} the
 * records in a {@code mapAsync}, and {@code Output} what the open batch writes. They share a {@code
 * TaskContext}.
 *
 * <p>A step is one record, one answer of a call, or one due entry, with all that follows from it in
 * the task. {@code StepRunner} undoes one that fails. A batch ends only between steps, when no call
 * is open.
 */
package io.gofka.streams.task;
