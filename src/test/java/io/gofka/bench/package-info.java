/**
 * Measures Gofka against Apache Kafka on one machine, alternating in one run; {@code
 * bench/compare.sh} starts it.
 *
 * <p>{@code Benchmark} has the names. A {@code Round} measures one kind of broker, {@code
 * Comparison} runs it for each kind, and {@code Table} has the medians. {@code Report} prints the
 * tables of many benchmarks. {@code Launch} starts Gofka's nodes as users do, never with the tests'
 * archive of classes. The classes named {@code Bare…} measure limits: the same bytes without
 * Kafka's protocol. Three nodes run on the {@code TestHosts}, and {@code KafkaTuning} has Apache
 * Kafka's settings.
 *
 * <h2>What the figures depend on</h2>
 *
 * <ul>
 *   <li>The script {@code gofka} and the image set Kafka's pause target, and {@code
 *       -XX:InlineSmallCode=500 -XX:FreqInlineSize=100}, so that the JIT compiler is done sooner.
 *   <li>BBR sets a timer for every 64 KB, which {@code reno} doesn't. All hosts have {@code reno}.
 *   <li>A virtual machine may return free memory to its host, and the next write to that memory is
 *       slow. The benchmark tries to keep 7 GB ready when it starts.
 *   <li>In the benchmarks of the client, the JIT compilers still take 39 to 50 % of the time of
 *       both producers.
 *   <li>The heap rises in {@code tenfold-everything} mostly because a controller keeps up to 16 MiB
 *       of the latest metadata records for the brokers.
 * </ul>
 */
package io.gofka.bench;
