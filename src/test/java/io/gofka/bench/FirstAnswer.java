package io.gofka.bench;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.support.WireClient;
import io.gofka.system.process.Broker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.LockSupport;

/** Asks a starting broker for Metadata until it answers; a client of the least weight. */
final class FirstAnswer {
  private static final long RETRY_NANOS = 1_000_000;
  private static final int CORRELATION_ID = 7;

  private FirstAnswer() {}

  /**
   * Waits until the broker answers with itself as a broker of the cluster.
   *
   * @throws IllegalStateException when it does not within a minute, or later on a busy machine
   */
  static void await(Broker broker) {
    await(broker, 1);
  }

  /** The same until it names so many brokers. */
  static void await(Broker broker, int brokers) {
    String host = broker.bootstrap().split(":")[0];
    long start = System.nanoTime();
    while (System.nanoTime() - start < LIMIT.toNanos()) {
      try (var socket = new Socket()) {
        socket.connect(new InetSocketAddress(host, broker.port()), 1_000);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(10_000);
        socket.getOutputStream().write(metadataRequest());
        if (brokersInAnswer(WireClient.readFrame(socket)) >= brokers) {
          return;
        }
      } catch (IOException notYet) {
        // Nobody listens, or it was not meant seriously.
      }
      LockSupport.parkNanos(RETRY_NANOS);
    }
    throw new IllegalStateException("no answer at " + broker.bootstrap());
  }

  /** Metadata v1 with an empty list: no topics, only the brokers. */
  private static byte[] metadataRequest() {
    ByteBuffer frame = ByteBuffer.allocate(18).putInt(14);
    frame.putShort((short) 3).putShort((short) 1).putInt(CORRELATION_ID).putShort((short) -1);
    return frame.putInt(0).array();
  }

  private static int brokersInAnswer(ByteBuffer answer) {
    if (answer.getInt() != CORRELATION_ID) {
      throw new IllegalStateException("the answer belongs to another request");
    }
    return answer.getInt();
  }
}
