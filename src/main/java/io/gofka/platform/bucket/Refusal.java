package io.gofka.platform.bucket;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An error with which a server or proxy has answered. Texts that the answer lacks are empty.
 *
 * @param code empty if the answer is none of S3's
 * @param region where the server says that the bucket is
 */
record Refusal(int status, String code, String message, String requestId, Optional<String> region) {
  private static final int MAX_TEXT_LENGTH = 1_200;
  private static final String HIDDEN = "[hidden]";
  private static final Set<String> WRONG_REGION =
      Set.of(
          "AuthorizationHeaderMalformed",
          "PermanentRedirect",
          "IllegalLocationConstraintException",
          "InvalidRegion",
          "InvalidRegionName");

  boolean isWrongRegion() {
    return WRONG_REGION.contains(code);
  }

  /** The region is part of the signature, and some servers report no more than that. */
  boolean mayBeWrongRegion() {
    return isWrongRegion() || code.equals("SignatureDoesNotMatch");
  }

  /** Sentences to append to a failure's message. */
  String quoted() {
    return (message.isEmpty() ? "" : " The server says: \"" + message + "\"")
        + (requestId.isEmpty() ? "" : " (Request ID: " + requestId + ")");
  }

  /** A foreign text, or null, as one line of limited length and without credentials. */
  static String shown(String text, List<String> credentials) {
    String line = text == null ? "" : text.replaceAll("[\\s\\p{C}]+", " ").strip();
    for (String credential : credentials) {
      // A short key, such as "test", may also be a part of ordinary words.
      String quoted = Pattern.quote(credential);
      line =
          line.replaceAll(
              credential.length() < 8 ? "(?<!\\w)" + quoted + "(?!\\w)" : quoted, HIDDEN);
    }
    line = line.replaceAll("A[KS]IA[A-Z0-9]{16}", HIDDEN);
    return line.length() > MAX_TEXT_LENGTH ? line.substring(0, MAX_TEXT_LENGTH) + "..." : line;
  }
}
