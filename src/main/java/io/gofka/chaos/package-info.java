/**
 * Breaking a cluster on purpose. The node hands {@code area} and {@code traffic} to the dashboard,
 * which knows nothing of them.
 *
 * <ul>
 *   <li>{@code fault}: faults inside a node; exists only with {@code chaos.enabled}.
 *   <li>{@code area}: the dashboard's views and calls for faults.
 *   <li>{@code story}: tells how the cluster recovered.
 *   <li>{@code traffic}: producers and consumers whose records are checked.
 *   <li>{@code demo}: the processes, ports and folder of the command {@code demo}.
 * </ul>
 */
package io.gofka.chaos;
