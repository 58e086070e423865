package io.gofka.bench;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.gofka.support.Hang;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** The limit of fetching: a thread sends a file to a socket by {@code sendfile}. */
final class BareFetch implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 20;

  private final Path folder = TestFolders.create("bare-fetch");
  private final Path path = folder.resolve("segment");
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final long bytes;

  /** Writes a file of at least this size. */
  BareFetch(long minBytes) throws IOException {
    byte[] content = new byte[BUFFER_BYTES];
    new Random(1).nextBytes(content);
    buffer.put(content);
    try (var file = FileChannel.open(path, CREATE_NEW, WRITE)) {
      while (file.position() < minBytes) {
        file.write(buffer.clear());
      }
      bytes = file.size();
    }
  }

  BareCost fromDisk() throws Exception {
    PageCache.evict(List.of(path));
    return fromPageCache();
  }

  BareCost fromPageCache() throws Exception {
    try (var listener = ServerSocketChannel.open()) {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      try (var client = SocketChannel.open(listener.getLocalAddress())) {
        SocketChannel accepted = listener.accept();
        var server = new FutureTask<>(() -> send(accepted));
        double cpuBefore = BareCost.cpuSecondsOfThisThread();
        long begin = System.nanoTime();
        new Thread(server, "bare fetch").start();
        long received = 0;
        for (int count; (count = client.read(buffer.clear())) >= 0; ) {
          received += count;
        }
        var cost =
            new BareCost(
                bytes / 1e9,
                Figures.sinceMs(begin) / 1e3,
                server.get(Hang.LIMIT_MS, TimeUnit.MILLISECONDS),
                BareCost.cpuSecondsOfThisThread() - cpuBefore);
        if (received != bytes) {
          throw new AssertionError(received + " of " + bytes + " bytes have arrived");
        }
        return cost;
      }
    }
  }

  /** Returns the processor seconds that it took. */
  private double send(SocketChannel client) throws IOException {
    double before = BareCost.cpuSecondsOfThisThread();
    try (client;
        var file = FileChannel.open(path)) {
      for (long sent = 0; sent < bytes; ) {
        sent += file.transferTo(sent, bytes - sent, client);
      }
    }
    return BareCost.cpuSecondsOfThisThread() - before;
  }

  @Override
  public void close() {
    TestFolders.delete(folder);
  }
}
