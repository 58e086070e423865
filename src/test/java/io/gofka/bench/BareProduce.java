package io.gofka.bench;

import io.gofka.bench.BareServer.Job;
import io.gofka.system.process.Hosts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/**
 * The limit of producing. Each partition has a replica on each {@link BareServer}, and a connection
 * to its leader.
 */
final class BareProduce implements AutoCloseable {
  private static final int PASSES = 3;

  /** As many batches of a partition as Kafka's producer has in flight. */
  private static final int PIPELINED = 5;

  private final BareNodes nodes;
  private final List<SocketChannel> leaders = new ArrayList<>();
  private final ByteBuffer request;
  private final ByteBuffer answer = ByteBuffer.allocateDirect(1);
  private final int inFlight;
  private long acknowledgedBytes;

  private BareProduce(BareNodes nodes, Job job, int partitions, int requestBytes)
      throws IOException {
    this.nodes = nodes;
    this.inFlight = job == Job.APPEND ? 1 : PIPELINED;
    this.request = ByteBuffer.allocateDirect(requestBytes);
    byte[] content = new byte[requestBytes];
    new Random(1).nextBytes(content); // A virtual disk may skip zeros.
    request.put(content);
    for (int partition = 0; partition < partitions; partition++) {
      var arguments = new ArrayList<>(List.of("" + requestBytes));
      for (int follower = 1; follower < nodes.count(); follower++) {
        arguments.add(nodes.address(partition + follower));
      }
      leaders.add(nodes.connect(partition, job, arguments));
    }
  }

  /** With three replicas on the {@link TestHosts}. */
  static BareProduce replicated(Job job, int partitions, int requestBytes) throws IOException {
    var nodes = new BareNodes(TestHosts.network(), ReplicatedTopic.NODES);
    return new BareProduce(nodes, job, partitions, requestBytes);
  }

  /** To one node on loopback, as fast as it goes. */
  static BareCost toOneNode(int requestBytes, long passBytes) throws IOException {
    var node = new BareNodes(Hosts.LOOPBACK, 1);
    try (var bare = new BareProduce(node, Job.APPEND, Load.PARTITIONS, requestBytes)) {
      return bare.atFullRate(PASSES, passBytes);
    }
  }

  BareCost atFullRate(int passes, long passBytes) throws IOException {
    long turns = Math.max(1, passBytes / request.capacity() / leaders.size());
    BareCost sum = BareCost.NONE;
    for (int pass = 0; pass < passes; pass++) {
      PageCache.empty();
      send(Math.max(1, turns / 4), 0); // For the compilers, and for TCP's windows.
      sum = sum.plus(send(turns, 0));
    }
    return sum;
  }

  /** One request to each partition in each interval. */
  BareCost atIntervals(int intervals, long intervalNanos) throws IOException {
    send(20L * intervals, 0); // For the compilers.
    return send(intervals, intervalNanos);
  }

  private BareCost send(long turns, long intervalNanos) throws IOException {
    long bytes = turns * leaders.size() * request.capacity();
    BareCost cost = nodes.costOf(bytes, () -> takeTurns(turns, intervalNanos));
    acknowledgedBytes += bytes;
    checkFiles();
    return cost;
  }

  private void takeTurns(long turns, long intervalNanos) throws IOException {
    long begin = System.nanoTime();
    for (long turn = 0; turn < turns + inFlight; turn++) {
      LockSupport.parkNanos(begin + turn * intervalNanos - System.nanoTime());
      for (SocketChannel leader : leaders) {
        if (turn >= inFlight) {
          BareServer.awaitAnswer(leader, answer);
        }
        if (turn < turns) {
          BareServer.write(leader, request);
        }
      }
    }
  }

  private void checkFiles() throws IOException {
    try (var files = Files.list(nodes.folder())) {
      long stored = files.mapToLong(file -> file.toFile().length()).sum();
      if (stored != nodes.count() * acknowledgedBytes) {
        throw new AssertionError(
            nodes.count()
                + " replicas of "
                + acknowledgedBytes
                + " bytes have "
                + stored
                + " bytes");
      }
    }
  }

  @Override
  public void close() throws IOException {
    nodes.close();
  }
}
