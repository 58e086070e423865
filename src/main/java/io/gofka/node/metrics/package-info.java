/**
 * The HTTP server of a node: {@code /metrics} in Prometheus' text format, {@code /health/live} and
 * {@code /health/ready} for health checks. {@code RegistryPortVerticle} is a second server, for the
 * schema registry alone.
 *
 * <p>{@code ScrapeShell} collects the figures for each request, so that they cost nothing but
 * counting when they aren't used. Each {@code …Metrics} writes those of one subject, and has the
 * limit on their series. The lag of groups is calculated by {@code dashboard.area.group}.
 *
 * <h2>Health</h2>
 *
 * <p>Once its replicas have been in sync, a node stays ready when a replica falls behind. Without a
 * controller, a broker stays ready while all brokers that could have taken over its partitions
 * confirm that they haven't.
 *
 * <p>At {@code /health/before-stop}, only a local program, at a loopback address, reserves the
 * node's turn. Other callers, such as Kubernetes or a browser, get the same answer without a
 * reservation. If SIGTERM follows such an answer within 10 seconds, the node goes on serving until
 * it has its turn, at most for the rest of the {@code seconds}.
 *
 * <h2>How the series are measured</h2>
 *
 * <ul>
 *   <li>A broker reports at most 5,000 pairs of group and topic, 2,000 topics, 1,000 mirrored
 *       topics and 1,000 tiered topics. {@code gofka_metrics_omitted_…} counts the rest.
 *   <li>A partition's {@code state} is {@code opening}, {@code serving}, {@code writes_refused} or
 *       {@code offline}. A transaction's {@code outcome} is {@code committed}, {@code aborted},
 *       {@code timed_out} or {@code fenced}.
 *   <li>A topic has series from its first Produce or Fetch until it is deleted. A producer's
 *       retries count again. Fetched bytes leave out replication and share groups.
 *   <li>Groups and transactions are missing while their coordinator loads its state.
 *   <li>A hanging transaction is reported by its coordinator and by its partitions' leaders; {@code
 *       producer_id} matches the series. After a broker's restart, its age in the partitions can
 *       begin again at 0.
 *   <li>A new leader reports a share group's waiting dead letters after a member has fetched from
 *       it, and may count a record again.
 *   <li>The bounds of the latency histogram double from 0.256 ms to 33.6 s.
 *   <li>A disk that hangs keeps its last figures, and a disk that fails has none. Windows has no
 *       figures about open files.
 *   <li>A certificate's expiry is the earliest in its chain. The certificates of trust stores,
 *       mirrors and clients are not reported. A refused TLS handshake is no failed login.
 *   <li>While a group has members, only their subscribed topics have a lag. Records are counted up
 *       to the high watermark, without deleted records. If a leader doesn't answer within a second,
 *       the last known high watermark counts, or else the partition is left out. The age can be
 *       wrong by a scrape interval, and is estimated until an old record's timestamp has been read.
 *   <li>Until a new leader of a mirrored partition has caught up, its seconds can be too high by a
 *       quarter of {@code delete.retention.ms}, or by a minute if that is more. Stopped and
 *       promoted topics have no lag.
 *   <li>The overdue time of uploads begins at 0 with a new leader.
 *   <li>A client's push is limited to {@code telemetry.max.bytes}, also after decompression, and to
 *       1,000 series of 8 labels and 400 characters. Histograms are not read. A client is removed
 *       after three intervals without a push, or a minute if that is longer.
 * </ul>
 */
package io.gofka.node.metrics;
