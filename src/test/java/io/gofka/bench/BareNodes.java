package io.gofka.bench;

import io.gofka.bench.BareServer.Job;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Hosts;
import io.gofka.system.process.Java;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A {@link BareServer} on each of some hosts, and what their work costs. */
final class BareNodes implements AutoCloseable {
  private static final Pattern READY = Pattern.compile(BareServer.READY + "(\\d+)\n");

  private final Path folder = TestFolders.create("bare");
  private final List<ForkedProcess> processes = new ArrayList<>();
  private final List<String> addresses = new ArrayList<>();
  private final List<SocketChannel> clocks = new ArrayList<>();
  private final List<SocketChannel> connections = new ArrayList<>();

  interface Transfer {
    void run() throws IOException;
  }

  BareNodes(Hosts hosts, int count) throws IOException {
    for (int id = 1; id <= count; id++) {
      var arguments = List.of(hosts.address(id), folder.toString());
      var command = Java.onTestClassPath("128m", BareServer.class.getName(), arguments);
      var process = ForkedProcess.start(hosts.on(id, command));
      processes.add(process);
      Await.until(
          () -> "a bare server listens: " + process.err(),
          () -> READY.matcher(process.out()).find());
      String port = READY.matcher(process.out()).results().findFirst().orElseThrow().group(1);
      addresses.add(hosts.address(id) + ":" + port);
      clocks.add(connect(id - 1, Job.TIME, List.of()));
    }
  }

  /** Has the files of all servers. */
  Path folder() {
    return folder;
  }

  int count() {
    return addresses.size();
  }

  /** The index wraps around. */
  String address(int index) {
    return addresses.get(index % count());
  }

  SocketChannel connect(int index, Job job, List<String> arguments) throws IOException {
    SocketChannel connection = BareServer.connect(address(index), job, arguments);
    connections.add(connection);
    return connection;
  }

  /** This thread stands for the client. */
  BareCost costOf(long bytes, Transfer transfer) throws IOException {
    double serversBefore = cpuSeconds();
    double clientBefore = BareCost.cpuSecondsOfThisThread();
    long begin = System.nanoTime();
    transfer.run();
    double seconds = Figures.sinceMs(begin) / 1e3;
    double client = BareCost.cpuSecondsOfThisThread() - clientBefore;
    return new BareCost(bytes / 1e9, seconds, cpuSeconds() - serversBefore, client);
  }

  /** Asks all servers at once: during a longer pause, TCP would shrink its windows. */
  private double cpuSeconds() throws IOException {
    for (SocketChannel clock : clocks) {
      BareServer.write(clock, ByteBuffer.allocate(1));
    }
    double sum = 0;
    ByteBuffer answer = ByteBuffer.allocate(Double.BYTES);
    for (SocketChannel clock : clocks) {
      BareServer.awaitAnswer(clock, answer);
      sum += answer.getDouble(0);
    }
    return sum;
  }

  @Override
  public void close() throws IOException {
    processes.forEach(ForkedProcess::close);
    for (SocketChannel connection : connections) {
      connection.close();
    }
    TestFolders.delete(folder);
  }
}
