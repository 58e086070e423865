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
 *
 * <h2>The checker</h2>
 *
 * <p>A checker reads all that the test producers have sent. It counts acknowledged records that are
 * lost, and duplicates in the log. Late and deleted records don't count. The checker remembers the
 * last 200,000 records that it has read, and counts a record as lost if it disappears. If the
 * record reappears, it no longer counts. As with Kafka, a group may still get a record twice after
 * a failure.
 *
 * <p>The demo also runs the transactional producer {@code warehouse}, the share group {@code
 * couriers}, and the Streams application {@code sales-report}. Flow can't change these clients, and
 * the checker doesn't follow their records.
 *
 * <p>A cluster counts as recovered only when the leaders are back too; the report waits a minute
 * for that. If a broker restarts without the last complete replica of a partition, the report says
 * that data is lost.
 */
package io.gofka.chaos;
