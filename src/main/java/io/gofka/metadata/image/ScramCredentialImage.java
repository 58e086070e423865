package io.gofka.metadata.image;

import io.gofka.common.Scram;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * A user's SCRAM credential for one mechanism.
 *
 * <p>Entries with the mechanism 0, which doesn't exist, are no passwords: see {@link Key#SECRET}
 * and {@link Key#ofFirstUser}. They have this form so that every release can read them, and users
 * need no feature level.
 *
 * @param key user and mechanism
 * @param salt base64
 * @param storedKey base64
 * @param serverKey base64
 * @param older whether the user's password for another mechanism was set later
 */
public record ScramCredentialImage(
    Key key, String salt, String storedKey, String serverKey, int iterations, boolean older) {
  private static final byte NO_MECHANISM = 0;

  public ScramCredentialImage(
      Key key, String salt, String storedKey, String serverKey, int iterations) {
    this(key, salt, storedKey, serverKey, iterations, false);
  }

  /** A user and the wire code of a mechanism. */
  public record Key(String user, byte mechanism) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::user).thenComparingInt(Key::mechanism);

    /** Its {@code serverKey} is a random value, from which the salts of unknown users are made. */
    public static final Key SECRET = new Key("", NO_MECHANISM);

    /** Exists once a configuration file has named this user, also after the user was deleted. */
    public static Key ofFirstUser(String user) {
      return new Key(user, NO_MECHANISM);
    }

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /** The entry for {@link Key#SECRET}. */
  public static ScramCredentialImage secret(String random) {
    return new ScramCredentialImage(Key.SECRET, "", "", random, 0);
  }

  /** The entry for {@link Key#ofFirstUser}. */
  public static ScramCredentialImage firstUser(String user) {
    return new ScramCredentialImage(Key.ofFirstUser(user), "", "", "", 0);
  }

  /** The credentials of one user, by mechanism. */
  public static List<ScramCredentialImage> of(ClusterImage image, String user) {
    return Arrays.stream(Scram.values())
        .map(scram -> image.scramCredentials().get(new Key(user, scram.code())))
        .filter(Objects::nonNull)
        .toList();
  }

  /** The users that have a credential, sorted. */
  public static List<String> users(ClusterImage image) {
    return image.scramCredentials().keySet().stream()
        .filter(key -> key.mechanism() != NO_MECHANISM)
        .map(Key::user)
        .distinct()
        .toList();
  }

  /** Without the secrets, so that it may be logged. */
  @Override
  public String toString() {
    return "ScramCredentialImage[" + key + ", " + iterations + " iterations]";
  }
}
