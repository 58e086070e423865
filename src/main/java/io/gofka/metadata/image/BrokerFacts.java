package io.gofka.metadata.image;

import static io.gofka.platform.config.BrokerClusterKeys.MIN_INSYNC_REPLICAS;

import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.CordonedDirs;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a broker's registration says about its static settings. Each fact is stored in the name of a
 * feature that never gets a level, such as {@code gofka.log.dir./data}. Only this class knows those
 * names. A new fact gets a record instead: see {@link io.gofka.metadata.record}.
 *
 * <p>A stored registration may lack any fact, because an earlier release or a recovery wrote it.
 *
 * @param features all registered features, as they are stored
 * @param directories absolute paths of the log directories
 * @param cordonedDirectories those that the broker's file cordons
 * @param configuredBucket location of the bucket, as the broker's settings spell it
 * @param resolvedBucket the same location, equal for all spellings, and with an endpoint from the
 *     environment
 * @param retention static defaults for retention and compaction, by the name of the setting
 */
public record BrokerFacts(
    SortedMap<String, VersionRange> features,
    List<String> directories,
    List<String> cordonedDirectories,
    Optional<String> configuredBucket,
    Optional<String> resolvedBucket,
    Optional<DeleteDelay> deleteDelay,
    Map<String, String> retention,
    Optional<BrokerSecurity> security) {
  private static final String DIRECTORY = "gofka.log.dir.";
  private static final String CONFIGURED_BUCKET = "gofka.remote.at.";
  private static final String RESOLVED_BUCKET = "gofka.remote.resolved.";
  private static final String DELETE_DELAY = "gofka.remote.delay.";
  private static final String RETENTION = "gofka.default.";
  private static final String AUTHORIZER = "gofka.security.authorizer";
  private static final String LOGIN_LISTENER = "gofka.security.login.";
  private static final String DEFAULT_MIN_ISR = "gofka.accepts.default.min.isr";

  private static final VersionRange NO = new VersionRange((short) 0, (short) 0);
  private static final VersionRange YES = new VersionRange((short) 1, (short) 1);
  private static final VersionRange CORDONED = new VersionRange((short) 2, (short) 2);

  /** Decodes the features of a registration. */
  public static BrokerFacts of(Map<String, VersionRange> registered) {
    var features = Collections.unmodifiableSortedMap(new TreeMap<>(registered));
    List<String> directories = after(DIRECTORY, features).toList();
    Map<String, String> retention = new TreeMap<>();
    after(RETENTION, features)
        .map(setting -> setting.split("=", 2))
        .forEach(parts -> retention.put(parts[0], parts[1]));
    Set<String> loginListeners = after(LOGIN_LISTENER, features).collect(Collectors.toSet());
    return new BrokerFacts(
        features,
        directories,
        directories.stream().filter(it -> features.get(DIRECTORY + it).equals(CORDONED)).toList(),
        after(CONFIGURED_BUCKET, features).findFirst(),
        after(RESOLVED_BUCKET, features).findFirst(),
        after(DELETE_DELAY, features).findFirst().map(ms -> new DeleteDelay(Long.parseLong(ms))),
        Collections.unmodifiableMap(retention),
        Optional.ofNullable(features.get(AUTHORIZER))
            .map(authorizer -> new BrokerSecurity(authorizer.equals(YES), loginListeners)));
  }

  private static Stream<String> after(String prefix, Map<String, VersionRange> features) {
    return features.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()));
  }

  /** The location of the bucket, resolved if possible; empty if the broker has no bucket. */
  public Optional<String> bucket() {
    return resolvedBucket.or(() -> configuredBucket);
  }

  public static Map<String, VersionRange> withDirectories(
      Map<String, VersionRange> features, List<String> directories, CordonedDirs inFile) {
    Map<String, VersionRange> all = new TreeMap<>(features);
    directories.forEach(path -> all.put(DIRECTORY + path, inFile.contains(path) ? CORDONED : YES));
    return all;
  }

  public static Map<String, VersionRange> withBucket(
      Map<String, VersionRange> features, String configured) {
    return with(features, Stream.of(CONFIGURED_BUCKET + configured));
  }

  public static Map<String, VersionRange> withBucket(
      Map<String, VersionRange> features, String configured, String resolved) {
    return with(withBucket(features, configured), Stream.of(RESOLVED_BUCKET + resolved));
  }

  public static Map<String, VersionRange> withDeleteDelay(
      Map<String, VersionRange> features, DeleteDelay delay) {
    return with(features, Stream.of(DELETE_DELAY + delay.ms()));
  }

  public static Map<String, VersionRange> withRetention(
      Map<String, VersionRange> features, BrokerConfig config) {
    return with(
        features,
        config.staticRetention().entrySet().stream()
            .map(setting -> RETENTION + setting.getKey() + "=" + setting.getValue()));
  }

  /** Also for a controller. */
  public static Map<String, VersionRange> withMinIsr(
      Map<String, VersionRange> features, BrokerConfig config) {
    boolean saysOne = config.isSet(MIN_INSYNC_REPLICAS) && config.get(MIN_INSYNC_REPLICAS) == 1;
    return with(features, saysOne ? Stream.empty() : Stream.of(DEFAULT_MIN_ISR));
  }

  /**
   * Whether a node lets the controllers raise the min.insync.replicas of 1 that the first
   * controller has stored. A node of 0.5.0 doesn't, and neither does a node whose settings say 1.
   */
  public static boolean acceptsDefaultMinIsr(Map<String, VersionRange> features) {
    return features.containsKey(DEFAULT_MIN_ISR);
  }

  /** Replaces what the features say about security. */
  public static Map<String, VersionRange> withSecurity(
      Map<String, VersionRange> features, BrokerSecurity security) {
    Map<String, VersionRange> all = new TreeMap<>(features);
    all.keySet().removeIf(name -> name.startsWith(LOGIN_LISTENER));
    all.put(AUTHORIZER, security.authorizer() ? YES : NO);
    return with(all, security.loginListeners().stream().map(name -> LOGIN_LISTENER + name));
  }

  private static Map<String, VersionRange> with(
      Map<String, VersionRange> features, Stream<String> names) {
    Map<String, VersionRange> all = new TreeMap<>(features);
    names.forEach(name -> all.put(name, YES));
    return all;
  }
}
