package io.gofka.bench;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.gofka.system.process.Hosts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** The limit of fetching: a {@link BareServer} sends a file by {@code sendfile}. */
final class BareFetch implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 20;

  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final BareNodes node;
  private final SocketChannel server;
  private final Path path;
  private final long bytes;

  /** On loopback. */
  BareFetch(long minBytes) throws IOException {
    this(Hosts.LOOPBACK, minBytes);
  }

  /** Writes a file of at least this size for a server on the first host. */
  BareFetch(Hosts hosts, long minBytes) throws IOException {
    node = new BareNodes(hosts, 1);
    server = node.connect(0, BareServer.Job.SEND, List.of());
    path = node.folder().resolve(BareServer.SEGMENT);
    byte[] content = new byte[BUFFER_BYTES];
    new Random(1).nextBytes(content);
    buffer.put(content);
    try (var file = FileChannel.open(path, CREATE_NEW, WRITE)) {
      while (file.position() < minBytes) {
        BareServer.write(file, buffer);
      }
      bytes = file.size();
    }
    receive(); // The server loads its classes.
  }

  BareCost fromDisk() throws IOException {
    PageCache.evict(List.of(path));
    return fromPageCache();
  }

  BareCost fromPageCache() throws IOException {
    return node.costOf(bytes, this::receive);
  }

  private void receive() throws IOException {
    BareServer.write(server, ByteBuffer.allocate(1));
    for (long received = 0; received < bytes; received += BUFFER_BYTES) {
      BareServer.awaitAnswer(server, buffer);
    }
  }

  @Override
  public void close() throws IOException {
    node.close();
  }
}
