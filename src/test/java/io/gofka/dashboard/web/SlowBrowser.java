package io.gofka.dashboard.web;

import static io.gofka.support.Hang.LIMIT;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A browser that has opened a view, and reads nothing until it is told to. */
final class SlowBrowser implements AutoCloseable {
  private static final int RECEIVE_BUFFER_BYTES = 16 * 1024;
  private static final int TEXT_FRAME = 0x81;

  /** Clients must mask what they send. With zeros, the text stays as it is. */
  private static final int MASKED = 0x80;

  private final Socket socket = new Socket();

  SlowBrowser(int port, String view) throws IOException {
    socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    socket.setSoTimeout((int) LIMIT.toSeconds() * 1_000);
    String request =
        """
        GET /live/websocket HTTP/1.1
        Host: localhost
        Origin: http://localhost
        Connection: Upgrade
        Upgrade: websocket
        Sec-WebSocket-Version: 13
        Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==

        """;
    write(request.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
    readUntil("\r\n\r\n");
    byte[] text =
        ("{\"type\":\"register\",\"address\":\"" + view + "\"}").getBytes(StandardCharsets.UTF_8);
    byte[] frame = new byte[6 + text.length];
    frame[0] = (byte) TEXT_FRAME;
    frame[1] = (byte) (MASKED + text.length);
    System.arraycopy(text, 0, frame, 6, text.length);
    write(frame);
  }

  private void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /** All that comes up to a text. */
  String readUntil(String end) throws IOException {
    StringBuilder read = new StringBuilder();
    InputStream in = socket.getInputStream();
    byte[] part = new byte[RECEIVE_BUFFER_BYTES];
    while (read.indexOf(end, Math.max(0, read.length() - part.length - end.length())) < 0) {
      int length = in.read(part);
      if (length < 0) {
        throw new AssertionError("the server has closed the socket");
      }
      read.append(new String(part, 0, length, StandardCharsets.ISO_8859_1));
    }
    return read.toString();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
