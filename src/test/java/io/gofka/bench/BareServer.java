package io.gofka.bench;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

/**
 * The program that stands for a broker in a limit. Each connection has a thread, and begins with a
 * line of text that names its job. Nothing else is parsed or checked.
 */
final class BareServer {
  static final String READY = "listening at port ";

  /** Each job answers requests until the connection ends. */
  enum Job {
    /**
     * Sends each request to the followers, appends it to a file, and answers with one byte when all
     * replicas have the request. Arguments: a request's size, and each follower's address.
     */
    APPEND,
    /** The same for several requests in flight: a second thread waits and answers. */
    PIPELINE,
    /** The same, with one fsync for all requests that wait. */
    PIPELINE_AND_SYNC,
    /** Answers each byte with the file {@link #SEGMENT}, by {@code sendfile}. */
    SEND,
    /** Answers each byte with the processor time of the other jobs, in seconds. */
    TIME
  }

  static final String SEGMENT = "segment";

  private final Path folder;
  private final List<Thread> threads = new CopyOnWriteArrayList<>();

  private BareServer(Path folder) {
    this.folder = folder;
  }

  /** Arguments: the address to listen at, and the folder for files. */
  public static void main(String[] args) throws IOException {
    var server = new BareServer(Path.of(args[1]));
    try (var listener = ServerSocketChannel.open().bind(new InetSocketAddress(args[0], 0))) {
      System.out.println(READY + listener.socket().getLocalPort());
      while (true) {
        SocketChannel client = listener.accept();
        client.setOption(StandardSocketOptions.TCP_NODELAY, true);
        server.start(client, () -> server.serve(client));
      }
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  /** The connection ends with the work, so that a failure leaves no client waiting. */
  private void start(SocketChannel client, Work work) {
    var thread =
        new Thread(
            () -> {
              try (client) {
                work.run();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    threads.add(thread);
    thread.start();
  }

  /** Connects to {@code host:port}. */
  static SocketChannel connect(String address, Job job, List<String> arguments) throws IOException {
    String[] parts = address.split(":");
    var server = SocketChannel.open(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])));
    server.setOption(StandardSocketOptions.TCP_NODELAY, true);
    new DataOutputStream(server.socket().getOutputStream())
        .writeUTF(job + " " + String.join(" ", arguments));
    return server;
  }

  private void serve(SocketChannel client) throws IOException {
    var words = List.of(new DataInputStream(client.socket().getInputStream()).readUTF().split(" "));
    Job job = Job.valueOf(words.get(0));
    switch (job) {
      case APPEND, PIPELINE, PIPELINE_AND_SYNC ->
          append(client, job, Integer.parseInt(words.get(1)), words.subList(2, words.size()));
      case SEND -> send(client);
      case TIME -> tellTime(client);
    }
  }

  private void append(SocketChannel client, Job job, int requestBytes, List<String> addresses)
      throws IOException {
    var followers = new ArrayList<SocketChannel>();
    for (String address : addresses) {
      followers.add(connect(address, job, List.of("" + requestBytes)));
    }
    ByteBuffer request = ByteBuffer.allocateDirect(requestBytes);
    ByteBuffer oneByte = ByteBuffer.allocateDirect(1);
    try (var file = FileChannel.open(Files.createTempFile(folder, "replica", null), WRITE)) {
      var written = new Semaphore(0);
      if (job != Job.APPEND) {
        start(
            client,
            () -> {
              while (true) {
                written.acquireUninterruptibly();
                int waiting = 1 + written.drainPermits();
                if (job == Job.PIPELINE_AND_SYNC) {
                  file.force(false);
                }
                for (int i = 0; i < waiting; i++) {
                  answer(client, followers, oneByte);
                }
              }
            });
      }
      while (read(client, request)) {
        for (SocketChannel follower : followers) {
          write(follower, request);
        }
        write(file, request);
        if (job == Job.APPEND) {
          answer(client, followers, oneByte);
        } else {
          written.release();
        }
      }
    }
  }

  private static void answer(
      SocketChannel client, List<SocketChannel> followers, ByteBuffer oneByte) throws IOException {
    for (SocketChannel follower : followers) {
      awaitAnswer(follower, oneByte);
    }
    write(client, oneByte);
  }

  private void send(SocketChannel client) throws IOException {
    while (read(client, ByteBuffer.allocate(1))) {
      try (var file = FileChannel.open(folder.resolve(SEGMENT))) {
        for (long sent = 0; sent < file.size(); ) {
          sent += file.transferTo(sent, file.size() - sent, client);
        }
      }
    }
  }

  private void tellTime(SocketChannel client) throws IOException {
    threads.remove(Thread.currentThread());
    while (read(client, ByteBuffer.allocate(1))) {
      double seconds = threads.stream().mapToDouble(BareCost::cpuSecondsOf).sum();
      write(client, ByteBuffer.allocate(Double.BYTES).putDouble(seconds));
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

  /** Fills the buffer. */
  static void awaitAnswer(SocketChannel from, ByteBuffer answer) throws IOException {
    if (!read(from, answer)) {
      throw new EOFException("a bare server has ended without an answer");
    }
  }

  /** Writes the buffer's whole capacity. */
  static void write(ByteChannel to, ByteBuffer buffer) throws IOException {
    buffer.clear();
    while (buffer.hasRemaining()) {
      to.write(buffer);
    }
  }
}
