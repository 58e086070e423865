package io.gofka.dashboard.login;

import io.gofka.metadata.image.ScramCredentialImage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The sessions of a node, bounded in number and time. A session also ends when the stored password
 * of its user changes or is deleted. Confined to one thread; has no clock.
 */
public final class Sessions {
  static final int MAX_SESSIONS = 1_000;

  /** So that one user can't push out the sessions of all others. */
  static final int MAX_PER_USER = 20;

  static final long IDLE_MS = 60 * 60_000;
  static final long LIFETIME_MS = 12 * 60 * 60_000;

  private final Map<String, Session> byKey = new HashMap<>();
  private final Function<String, List<ScramCredentialImage>> credentials;

  /**
   * @param credentials gives those that a user has now
   */
  Sessions(Function<String, List<ScramCredentialImage>> credentials) {
    this.credentials = credentials;
  }

  /** For sessions that outlast a change of the user's password. */
  public static Sessions withoutPasswords() {
    return new Sessions(user -> List.of());
  }

  /** Adds a session; at a limit, the one that was used longest ago ends. */
  public void add(Session session, long nowMs) {
    byKey.values().removeIf(old -> !isValid(old, nowMs));
    List<Session> own =
        byKey.values().stream()
            .filter(old -> old.principal.name().equals(session.principal.name()))
            .toList();
    if (own.size() >= MAX_PER_USER || byKey.size() >= MAX_SESSIONS) {
      (own.size() >= MAX_PER_USER ? own : byKey.values())
          .stream().min(Comparator.comparingLong(old -> old.usedMs)).ifPresent(this::end);
    }
    byKey.put(session.key, session);
  }

  /** The session with this key, if it still lasts. Finding it counts as use. */
  public Optional<Session> use(String key, long nowMs) {
    Optional<Session> found = Optional.ofNullable(byKey.get(key)).filter(one -> lasts(one, nowMs));
    found.ifPresent(session -> session.usedMs = nowMs);
    return found;
  }

  public boolean lasts(Session session, long nowMs) {
    if (!isValid(session, nowMs)) {
      end(session);
    }
    return byKey.containsKey(session.key);
  }

  private boolean isValid(Session session, long nowMs) {
    return nowMs - session.usedMs < IDLE_MS
        && nowMs - session.begunMs < LIFETIME_MS
        && session.credentials.equals(credentials.apply(session.principal.name()));
  }

  public void end(Session session) {
    byKey.remove(session.key);
  }
}
