package io.gofka.common.tls;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The bytes of a key store or trust store, from a file or from the value of a setting. */
final class StoreContent {
  /** Names it in messages. */
  final String origin;

  final byte[] bytes;

  StoreContent(String origin, byte[] bytes) {
    this.origin = origin;
    this.bytes = bytes;
  }

  /** Each byte as one character. */
  String text() {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  boolean isJceks() {
    return bytes.length >= Integer.BYTES && ByteBuffer.wrap(bytes).getInt() == 0xcececece;
  }

  boolean isPem() {
    return text().contains(Pem.BEGIN);
  }
}
