package io.gofka.dashboard.login;

import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.platform.security.sasl.LoginResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The passwords that were right a moment ago. A program sends its password with each request, and
 * checking it takes milliseconds. Confined to one thread; has no clock.
 */
final class RecentPasswords {
  static final long LIFETIME_MS = 60_000;
  static final int MAX_ENTRIES = 10_000;

  private record Entry(LoginResult result, List<ScramCredentialImage> credentials, long atMs) {}

  /** The oldest first. */
  private final Map<String, Entry> byDigest = new LinkedHashMap<>();

  /**
   * @param digest of user and password
   * @param credentials those that the user has; with others, the password is checked again
   */
  Optional<LoginResult> find(String digest, List<ScramCredentialImage> credentials, long nowMs) {
    return Optional.ofNullable(byDigest.get(digest))
        .filter(entry -> nowMs - entry.atMs < LIFETIME_MS && entry.credentials.equals(credentials))
        .map(Entry::result);
  }

  /**
   * @param credentials those that the user had before the check
   */
  void onChecked(
      String digest, List<ScramCredentialImage> credentials, LoginResult result, long nowMs) {
    byDigest.remove(digest);
    if (result instanceof LoginResult.Accepted) {
      byDigest.put(digest, new Entry(result, credentials, nowMs));
    }
    if (byDigest.size() > MAX_ENTRIES) {
      byDigest.remove(byDigest.keySet().iterator().next());
    }
  }
}
