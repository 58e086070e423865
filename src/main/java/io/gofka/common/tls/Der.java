package io.gofka.common.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** One value in the Distinguished Encoding Rules of ASN.1 (X.690), as keys and certificates use. */
final class Der {
  static final int BOOLEAN = 0x01;
  static final int INTEGER = 0x02;
  static final int BIT_STRING = 0x03;
  static final int OCTET_STRING = 0x04;
  static final int NULL = 0x05;
  static final int OID = 0x06;
  static final int UTC_TIME = 0x17;
  static final int GENERALIZED_TIME = 0x18;
  static final int SEQUENCE = 0x30;

  /** Plus its number: a field that is marked with a number instead of its type. */
  static final int IMPLICIT = 0x80;

  /** Plus its number: a field that is wrapped in a value with that number. */
  static final int EXPLICIT = 0xa0;

  private static final int LONG_LENGTH = 0x80;
  private static final int MAX_LENGTH_BYTES = 3;

  private final int tag;
  private final byte[] content;

  Der(int tag, byte[] content) {
    this.tag = tag;
    this.content = content.clone();
  }

  static Der of(int tag, Der... children) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (Der child : children) {
      content.writeBytes(child.encoded());
    }
    return new Der(tag, content.toByteArray());
  }

  static Der sequence(Der... children) {
    return of(SEQUENCE, children);
  }

  static Der integer(BigInteger value) {
    return new Der(INTEGER, value.toByteArray());
  }

  /** An object identifier such as 2.5.29.17. */
  static Der oid(String dotted) {
    int[] arcs = Arrays.stream(dotted.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
    arcs[1] += 40 * arcs[0];
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (int i = 1; i < arcs.length; i++) {
      for (int shift = 28; shift > 0; shift -= 7) {
        if (arcs[i] >>> shift != 0) {
          content.write(0x80 | (arcs[i] >>> shift));
        }
      }
      content.write(arcs[i] & 0x7f);
    }
    return new Der(OID, content.toByteArray());
  }

  /**
   * @throws IllegalArgumentException when the bytes are not exactly one value
   */
  static Der parse(byte[] bytes) {
    List<Der> values = parseAll(bytes);
    require(values.size() == 1);
    return values.get(0);
  }

  private static List<Der> parseAll(byte[] bytes) {
    List<Der> values = new ArrayList<>();
    int at = 0;
    while (at < bytes.length) {
      require(bytes.length - at >= 2);
      int tag = bytes[at++] & 0xff;
      int length = bytes[at++] & 0xff;
      if (length >= LONG_LENGTH) {
        int lengthBytes = length - LONG_LENGTH;
        require(lengthBytes <= MAX_LENGTH_BYTES && lengthBytes <= bytes.length - at);
        length = new BigInteger(1, bytes, at, lengthBytes).intValue();
        at += lengthBytes;
      }
      require(length <= bytes.length - at);
      values.add(new Der(tag, Arrays.copyOfRange(bytes, at, at + length)));
      at += length;
    }
    return values;
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("not in the form of DER");
    }
  }

  int tag() {
    return tag;
  }

  byte[] content() {
    return content.clone();
  }

  List<Der> children() {
    return parseAll(content);
  }

  /**
   * @throws IllegalArgumentException when there are fewer children
   */
  Der child(int index) {
    List<Der> children = children();
    require(index < children.size());
    return children.get(index);
  }

  boolean isOid(String dotted) {
    return tag == OID && Arrays.equals(content, oid(dotted).content);
  }

  byte[] encoded() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (content.length < LONG_LENGTH) {
      out.write(content.length);
    } else {
      int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / Byte.SIZE;
      out.write(LONG_LENGTH + lengthBytes);
      for (int i = lengthBytes - 1; i >= 0; i--) {
        out.write(content.length >>> (i * Byte.SIZE));
      }
    }
    out.writeBytes(content);
    return out.toByteArray();
  }
}
