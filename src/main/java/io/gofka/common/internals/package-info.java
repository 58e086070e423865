/**
 * Adapters for what Vert.x and Netty offer only in their internals, which any release may change.
 * The adapters show only public types. After an upgrade of these libraries, run the tests that are
 * named below.
 *
 * <p>The client's jar has this package. Adapters that only connections between nodes need are in
 * {@code cluster.internals}.
 *
 * <h2>What the adapters gain</h2>
 *
 * <ul>
 *   <li>{@code Contexts}: A shard shares its event loop with connections, and an answer arrives on
 *       the caller's thread. Tested by {@code BusTest} and {@code ClientLoopTest}.
 *   <li>{@code Deployments}: A verticle runs on a chosen event loop, and its timers and listeners
 *       end with it. Tested by {@code StagesTest}.
 *   <li>{@code VertxWorkers}: A stop waits for the worker threads. Tested by {@code
 *       NodeThreadsTest} and {@code ClientThreadsTest}.
 *   <li>{@code CloseHooks}: A client outlives the verticle that created it, and a consumer ends
 *       with its verticle. Tested by {@code VerticlesTest}.
 *   <li>{@code Channels}: Requests and responses aren't copied to the heap. Clients leave an event
 *       loop that a disk has blocked. A node that a test kills sends nothing more. Unfinished HTTP
 *       requests count against a budget. Tested by {@code KafkaServerVerticleTest}, {@code
 *       MachineTest} and {@code AdmissionTest}.
 *   <li>{@code NettyPlatform}: Memory budgets follow Netty's limit, and an event loop reuses its
 *       large buffers. Tested by {@code LargeBuffersTest}.
 *   <li>{@code VertxWarnings}: No warning when a thread only waits for a processor, or when a
 *       message arrives during a stop. Tested by {@code BlockedThreadLogTest} and {@code BusTest}.
 *   <li>{@code ContextEngine}: Requests to identity providers follow the JVM's TLS settings, as in
 *       Kafka. Tested by {@code IssuerHttpTest}.
 * </ul>
 *
 * <h2>Workarounds in other packages</h2>
 *
 * <p>These classes work around the behaviour of a library, the JVM or Linux:
 *
 * <ul>
 *   <li>{@code FrameReadAllocator}: Large requests need a fifth of the reads, and 0.95 of the
 *       processor time. Tested by {@code FrameDecoderTest}.
 *   <li>{@code CongestionControl}: Where BBR is the default, consuming on the broker's machine
 *       takes less than half the processor time. Tested by {@code CongestionControlTest}.
 *   <li>The class files for lambdas of {@code node.packaging}: A start takes 0.78 of the time by
 *       the script, 0.82 by {@code java -jar}, and 0.92 inside a test (two or three rounds each).
 *       Tested by {@code JarClassesIT}.
 *   <li>{@code NodeThreads}: No result reaches an event loop that has ended. Tested by {@code
 *       NodeThreadsTest}.
 *   <li>{@code LateConnections}: No stack trace for a connection that arrives while its server
 *       stops. Tested by {@code StoppingNodeTest}.
 *   <li>{@code LateHandshakeFilter}: No stack trace for a TLS handshake that fails after the client
 *       has left. Tested by {@code LateHandshakeFilterTest}.
 * </ul>
 */
package io.gofka.common.internals;
