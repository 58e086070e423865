package io.gofka.cluster.rpc.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Keeps what a socket reports, for the test's thread. */
class TextReader implements StreamSocket.Reader {
  final BlockingQueue<String> closes = new LinkedBlockingQueue<>();
  private final StringBuilder text = new StringBuilder();

  @Override
  public synchronized void onBytes(ByteBuf bytes) {
    text.append(bytes.toString(US_ASCII));
  }

  @Override
  public void onClosed(String why) {
    closes.add(why);
  }

  synchronized String text() {
    return text.toString();
  }
}
