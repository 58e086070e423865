package io.gofka.metadata.image;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ShellCommand;
import java.util.Map;
import java.util.Set;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * A mirror: which topics and group offsets are copied from another cluster.
 *
 * @param source its bootstrap servers, separated by commas
 * @param topics regular expression (RE2) for the whole name of the topics to copy
 * @param exclude the same for topics to leave out; empty for none
 * @param groups the same for the groups whose offsets are copied
 * @param exclusions names of promoted topics, which are not copied again
 * @param clientProperties TLS and login at the source; secret
 * @param throttleBytesPerSecond for each broker, or {@link #NO_THROTTLE}
 * @param version grows with each change by a user, also from a removed mirror to a new one of its
 *     name; a promotion doesn't change it
 */
public record MirrorImage(
    String name,
    String source,
    String sourceClusterId,
    String topics,
    String exclude,
    String groups,
    Set<String> exclusions,
    Map<String, String> clientProperties,
    boolean acls,
    long throttleBytesPerSecond,
    long version) {
  public static final long NO_THROTTLE = 0;

  /**
   * Stands for all topics except those that a cluster keeps about itself. The text is stored, and a
   * manager of 0.5.0 applies it as a pattern.
   */
  public static final String DEFAULT_TOPICS = "_?([^_].*)?";

  public static final String DEFAULT_GROUPS = ".*";

  /** Begins the source of a restore, which no address does. The name of the point follows. */
  public static final String RESTORED_POINT = "backup point ";

  public MirrorImage {
    exclusions = sorted(exclusions);
    clientProperties = TreePMap.from(clientProperties);
  }

  private static TreePSet<String> sorted(Set<String> names) {
    return names instanceof TreePSet<String> shared ? shared : TreePSet.from(names);
  }

  /** Whether {@code gofka backup restore} sends the records, so that brokers have no source. */
  public boolean isRestore() {
    return source.startsWith(RESTORED_POINT);
  }

  /**
   * @throws ApiException POLICY_VIOLATION for a restore
   */
  public void requireSource() {
    if (isRestore()) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "'%s' is an unfinished restore: repeat `gofka backup restore`, or give it up with `%s`"
              .formatted(name, ShellCommand.of("gofka mirror remove %s --delete-topics", name)));
    }
  }

  /** The mirror with one more exclusion. */
  public MirrorImage excluding(String topic) {
    return new MirrorImage(
        name,
        source,
        sourceClusterId,
        topics,
        exclude,
        groups,
        sorted(exclusions).plus(topic),
        clientProperties,
        acls,
        throttleBytesPerSecond,
        version);
  }

  /** Without the client properties, which have passwords and keys. */
  @Override
  public String toString() {
    return "mirror " + name + " of " + source + " in version " + version;
  }
}
