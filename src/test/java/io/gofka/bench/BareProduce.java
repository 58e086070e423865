package io.gofka.bench;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.gofka.system.process.TestFolders;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The limit of producing. For each connection, a thread reads a request from its socket, sends the
 * request to the threads of the other replicas, and appends it to a file. The thread answers with
 * one byte when all replicas have the request. Nothing is parsed or checked.
 */
final class BareProduce implements AutoCloseable {
  private static final int CONNECTIONS = Load.PARTITIONS;
  private static final int PASSES = 3;

  private final Path folder = TestFolders.create("bare-produce");
  private final List<Thread> servers = new ArrayList<>();
  private final List<SocketChannel> leaders = new ArrayList<>();
  private final ByteBuffer request;
  private final ByteBuffer answer = ByteBuffer.allocateDirect(1);
  private final int replicas;
  private long acknowledgedBytes;

  private BareProduce(int replicas, int requestBytes) throws IOException {
    this.replicas = replicas;
    this.request = ByteBuffer.allocateDirect(requestBytes);
    for (int i = 0; i < CONNECTIONS; i++) {
      var followers = new ArrayList<SocketChannel>();
      while (followers.size() < replicas - 1) {
        followers.add(startServer(List.of()));
      }
      leaders.add(startServer(followers));
    }
  }

  /** As fast as it goes, with one request in flight on each connection. */
  static BareCost atFullRate(int replicas, int requestBytes, long passBytes) throws IOException {
    long turns = Math.max(1, passBytes / requestBytes / CONNECTIONS);
    try (var bare = new BareProduce(replicas, requestBytes)) {
      bare.send(CONNECTIONS, Math.max(1, turns / 4), 0); // For the compilers.
      BareCost sum = BareCost.NONE;
      for (int pass = 0; pass < PASSES; pass++) {
        PageCache.empty();
        sum = sum.plus(bare.send(CONNECTIONS, turns, 0));
      }
      bare.checkFiles();
      return sum;
    }
  }

  /** One request in each interval. */
  static BareCost atIntervals(int replicas, int requestBytes, int requests, long intervalNanos)
      throws IOException {
    try (var bare = new BareProduce(replicas, requestBytes)) {
      bare.send(1, 20L * requests, 0); // For the compilers.
      BareCost cost = bare.send(1, requests, intervalNanos);
      bare.checkFiles();
      return cost;
    }
  }

  private BareCost send(int connections, long turns, long intervalNanos) throws IOException {
    double serversBefore = serverCpuSeconds();
    double clientBefore = BareCost.cpuSecondsOfThisThread();
    long begin = System.nanoTime();
    for (long turn = 0; turn <= turns; turn++) {
      LockSupport.parkNanos(begin + turn * intervalNanos - System.nanoTime());
      for (SocketChannel leader : leaders.subList(0, connections)) {
        if (turn > 0) {
          awaitAnswer(leader, answer);
        }
        if (turn < turns) {
          write(leader, request);
        }
      }
    }
    long bytes = turns * connections * request.capacity();
    acknowledgedBytes += bytes;
    return new BareCost(
        bytes / 1e9,
        Figures.sinceMs(begin) / 1e3,
        serverCpuSeconds() - serversBefore,
        BareCost.cpuSecondsOfThisThread() - clientBefore);
  }

  private double serverCpuSeconds() {
    return servers.stream().mapToDouble(BareCost::cpuSecondsOf).sum();
  }

  /** Returns the connection to the new thread. */
  private SocketChannel startServer(List<SocketChannel> followers) throws IOException {
    try (var listener = ServerSocketChannel.open()) {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      SocketChannel client = SocketChannel.open(listener.getLocalAddress());
      SocketChannel accepted = listener.accept();
      client.setOption(StandardSocketOptions.TCP_NODELAY, true);
      accepted.setOption(StandardSocketOptions.TCP_NODELAY, true);
      Path file = folder.resolve("replica-" + servers.size());
      var server = new Thread(() -> serve(accepted, file, followers), "bare replica");
      server.setDaemon(true);
      servers.add(server);
      server.start();
      return client;
    }
  }

  private void serve(SocketChannel client, Path path, List<SocketChannel> followers) {
    ByteBuffer received = ByteBuffer.allocateDirect(request.capacity());
    ByteBuffer oneByte = ByteBuffer.allocateDirect(1);
    try (client;
        var file = FileChannel.open(path, CREATE_NEW, WRITE)) {
      while (read(client, received)) {
        for (SocketChannel follower : followers) {
          write(follower, received);
        }
        write(file, received);
        for (SocketChannel follower : followers) {
          awaitAnswer(follower, oneByte);
        }
        write(client, oneByte);
      }
      for (SocketChannel follower : followers) {
        follower.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Fills the buffer, and returns false at the end of the stream. */
  private static boolean read(SocketChannel from, ByteBuffer buffer) throws IOException {
    buffer.clear();
    while (buffer.hasRemaining()) {
      if (from.read(buffer) < 0) {
        return false;
      }
    }
    return true;
  }

  private static void awaitAnswer(SocketChannel from, ByteBuffer oneByte) throws IOException {
    if (!read(from, oneByte)) {
      throw new EOFException("a bare replica has ended without an answer");
    }
  }

  private static void write(ByteChannel to, ByteBuffer buffer) throws IOException {
    buffer.clear();
    while (buffer.hasRemaining()) {
      to.write(buffer);
    }
  }

  private void checkFiles() throws IOException {
    try (var files = Files.list(folder)) {
      long stored = files.mapToLong(file -> file.toFile().length()).sum();
      if (stored != replicas * acknowledgedBytes) {
        throw new AssertionError(
            replicas + " replicas of " + acknowledgedBytes + " bytes have " + stored + " bytes");
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (SocketChannel leader : leaders) {
      leader.close();
    }
    TestFolders.delete(folder);
  }
}
