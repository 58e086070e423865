package io.gofka.dashboard.admission;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Hang;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A connection to an HTTP server that sends and reads only what a test says, and when. */
public final class RawConnection implements AutoCloseable {
  private static final int RECEIVE_BUFFER_BYTES = 16 * 1024;
  private static final int FINAL_FRAME = 0x80;
  private static final int TEXT_FRAME = 1;
  private static final int MASKED_WITH_LONG_LENGTH = 0xff;
  private static final int MASKED = 0x80;

  /** An answer with a Content-Length. */
  public record Answer(String head, String body) {
    public int status() {
      return Integer.parseInt(head.substring(9, 12));
    }

    public Optional<String> header(String name) {
      Matcher line = Pattern.compile("(?im)^" + name + ": (.*)$").matcher(head);
      return line.find() ? Optional.of(line.group(1)) : Optional.empty();
    }
  }

  private final Socket socket = new Socket();
  private final DataInputStream in;

  public RawConnection(int port) throws IOException {
    socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    socket.setSoTimeout(Hang.LIMIT_MS);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  /**
   * @param request method and path
   * @param headers whole lines
   */
  public RawConnection head(String request, String... headers) throws IOException {
    var head = new StringBuilder(request + " HTTP/1.1\r\nHost: localhost\r\n");
    for (String header : headers) {
      head.append(header).append("\r\n");
    }
    return write(head + "\r\n");
  }

  public RawConnection write(String text) throws IOException {
    return write(text.getBytes(UTF_8));
  }

  public RawConnection write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
    return this;
  }

  public boolean hasAnswer() throws IOException {
    return in.available() > 0;
  }

  public Answer answer() throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
      head.append((char) in.readUnsignedByte());
    }
    Optional<String> length = new Answer(head.toString(), "").header("Content-Length");
    byte[] body = in.readNBytes(Integer.parseInt(length.orElse("0")));
    return new Answer(head.toString(), new String(body, UTF_8));
  }

  /** All that comes until the server closes the connection. */
  public String rest() throws IOException {
    try {
      return new String(in.readAllBytes(), ISO_8859_1);
    } catch (SocketException reset) {
      return "";
    }
  }

  /** Opens the dashboard's WebSocket. */
  public RawConnection openSocket(String cookie) throws IOException {
    head(
        "GET /live/websocket",
        "Origin: http://localhost",
        "Cookie: " + cookie,
        "Connection: Upgrade",
        "Upgrade: websocket",
        "Sec-WebSocket-Version: 13",
        "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==");
    Answer answer = answer();
    assertEquals(101, answer.status(), answer.body());
    return this;
  }

  /** A frame of a WebSocket. Its mask has only zeros, so the text stays as it is. */
  public static byte[] frame(String text, boolean isFinal) {
    byte[] bytes = text.getBytes(UTF_8);
    ByteBuffer frame = ByteBuffer.allocate(14 + bytes.length);
    frame.put((byte) (TEXT_FRAME | (isFinal ? FINAL_FRAME : 0)));
    if (bytes.length < 126) {
      frame.put((byte) (MASKED | bytes.length));
    } else {
      frame.put((byte) MASKED_WITH_LONG_LENGTH).putLong(bytes.length);
    }
    byte[] whole = new byte[frame.putInt(0).put(bytes).position()];
    frame.flip().get(whole);
    return whole;
  }

  /** The content of the WebSocket's next frame. */
  public String message() throws IOException {
    in.readUnsignedByte();
    int length = in.readUnsignedByte();
    long bytes = length == 126 ? in.readUnsignedShort() : length == 127 ? in.readLong() : length;
    return new String(in.readNBytes((int) bytes), UTF_8);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
