package io.gofka.common.tls;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One block of a PEM text (RFC 7468). Text around the blocks is ignored. Lines may end in any way,
 * also with a blank or the two characters {@code \n}, as they do in the value of a setting.
 */
final class Pem {
  static final String BEGIN = "-----BEGIN ";

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----(.*?)-----END \\1-----", Pattern.DOTALL);

  /** The headers of a key that OpenSSL has encrypted in its traditional way. */
  private static final Pattern ENCRYPTED =
      Pattern.compile("\\s*Proc-Type: *4,ENCRYPTED\\s+DEK-Info: *([\\w-]{1,30},\\p{XDigit}+)\\s");

  private static final int LINE_LENGTH = 64;

  final String label;

  /** The cipher and the initialization vector of a traditionally encrypted key. */
  final Optional<String> encryption;

  final byte[] bytes;

  private Pem(String label, Optional<String> encryption, byte[] bytes) {
    this.label = label;
    this.encryption = encryption;
    this.bytes = bytes;
  }

  /**
   * @param origin names the text in messages
   * @throws TlsException when a block is incomplete or damaged
   */
  static List<Pem> parse(String written, String origin) {
    String text = written.replace("\\r", " ").replace("\\n", " ");
    List<Pem> blocks = new ArrayList<>();
    Matcher block = BLOCK.matcher(text);
    for (int at = text.indexOf(BEGIN); at >= 0; at = text.indexOf(BEGIN, block.end())) {
      if (!block.region(at, text.length()).lookingAt()) {
        throw new TlsException(origin + " is incomplete: a BEGIN line has no END line");
      }
      blocks.add(block(block.group(1), block.group(2), origin));
    }
    return blocks;
  }

  private static Pem block(String label, String body, String origin) {
    Matcher headers = ENCRYPTED.matcher(body);
    boolean encrypted = headers.lookingAt();
    String base64 = body.substring(encrypted ? headers.end() : 0).replaceAll("[\\s\\\\]", "");
    try {
      return new Pem(
          label,
          encrypted ? Optional.of(headers.group(1)) : Optional.empty(),
          Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException noBase64) {
      throw new TlsException(origin + " is damaged: its " + label + " is not in Base64");
    }
  }

  static String write(String label, byte[] bytes) {
    String base64 =
        Base64.getMimeEncoder(LINE_LENGTH, "\n".getBytes(StandardCharsets.US_ASCII))
            .encodeToString(bytes);
    return BEGIN + label + "-----\n" + base64 + "\n-----END " + label + "-----\n";
  }
}
