package io.gofka.streams.topology;

import io.gofka.client.GofkaException;
import io.gofka.common.ShellCommand;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Which changes of an application its stored state allows, and what they need. */
public final class Upgrades {
  private final List<Graph> versions;
  private final Topology topology;
  private final Graph next;

  /** Each name that has a topic, as the last version with that name has described it. */
  private final Map<String, Graph.Name> old = new TreeMap<>();

  /** The names that have missed changes, because a later version ran without them. */
  private final Set<String> outdated = new HashSet<>();

  /**
   * @param versions that have run, the version that was started last at the end
   * @param exists whether an internal topic exists
   * @throws GofkaException.Refused when {@code topology} would misread their state, or miss rows
   */
  public Upgrades(List<Graph> versions, Predicate<String> exists, Topology topology) {
    this.versions = List.copyOf(versions);
    this.topology = topology;
    this.next = topology.graph();
    for (Graph version : versions) {
      old.values().stream()
          .filter(name -> changesRowsOf(version, name))
          .forEach(name -> outdated.add(name.name()));
      for (Graph.Name name : version.names()) {
        old.put(name.name(), name);
        outdated.remove(name.name());
      }
    }
    old.values()
        .removeIf(name -> InternalTopics.of(topology.name(), name).stream().noneMatch(exists));
    next.names().stream()
        .filter(name -> !isNew(name.name()))
        .forEach(name -> check(old.get(name.name()), name));
    fills().stream().filter(Fill::readsTopicAgain).forEach(this::requireNoStream);
    fills().forEach(this::requireVersionWithout);
  }

  private static boolean changesRowsOf(Graph version, Graph.Name name) {
    return name.kind() == NameKind.TABLE
        ? reads(version, name.name())
        : name.follows().stream().anyMatch(table -> has(version, table) || reads(version, table));
  }

  private static boolean has(Graph version, String name) {
    return version.names().stream().anyMatch(each -> each.name().equals(name));
  }

  private static boolean reads(Graph version, String topic) {
    return version.vertices().stream().anyMatch(vertex -> vertex.reads().equals(topic));
  }

  private void check(Graph.Name before, Graph.Name name) {
    boolean isOfTopic = name.kind() == NameKind.TABLE;
    String remedy = isOfTopic ? "Undo that change" : "Give it another name";
    if (before.kind() != name.kind() || !before.windows().equals(name.windows())) {
      throw refused(
          "%s was %s, and is %s now. %s"
              .formatted(name.name(), before.describe(), name.describe(), remedy));
    }
    if (outdated.contains(name.name())) {
      throw missedChanges(topology.name(), name.name(), isOfTopic);
    }
    if (!before.follows().equals(name.follows())) {
      throw refused(
          "%s was made from %s, and is made from %s now. %s"
              .formatted(
                  name.name(),
                  String.join(" and ", before.follows()),
                  String.join(" and ", name.follows()),
                  remedy));
    }
    Optional<String> codec = KnownCodecs.change(before, name);
    if (codec.isPresent()) {
      throw refused(codec.get() + ". " + remedy);
    }
    // Codec.string() reads any bytes, so the stored keys don't show whether they are still found.
    if (KnownCodecs.keysBecameStrings(before, name) && !hadStringKeys(name.name())) {
      throw refused(
          "the keys of %s had another codec, which may write other bytes than Codec.string(). Keep that codec%s"
              .formatted(name.name(), isOfTopic ? "" : ", give the state another name"));
    }
  }

  /** A later codec has had to reproduce these keys, so the version with strings may come back. */
  private boolean hadStringKeys(String name) {
    return versions.stream()
        .flatMap(version -> version.names().stream())
        .anyMatch(each -> each.name().equals(name) && KnownCodecs.hasStringKeys(each));
  }

  /**
   * The changelogs that must not be empty, with the refusal for each. Only stored keys can show
   * that a custom codec writes what {@code string} wrote, and {@link #hadStringKeys} relies on
   * that. The table of a topic gets its keys from the topic, whatever the codec.
   */
  public Map<String, GofkaException> withKeysToCheck() {
    Map<String, GofkaException> refusals = new TreeMap<>();
    for (Graph.Name name : next.names()) {
      if (name.kind().hasChangelog()
          && name.kind() != NameKind.TABLE
          && !isNew(name.name())
          && KnownCodecs.keysWereStrings(old.get(name.name()), name)) {
        refusals.put(
            InternalTopics.changelog(topology.name(), name.name()),
            refused(
                "%s has no keys yet that show whether its new key codec writes the same bytes as Codec.string(). Give it another name"
                    .formatted(name.name())));
      }
    }
    return refusals;
  }

  /**
   * A stream and a table of one topic share their offsets, so the stream would get its records
   * again.
   */
  private void requireNoStream(Fill table) {
    Source.Kind kind = table.inputs().get(0).kind();
    if (kind != Source.Kind.TABLE && kind != Source.Kind.LOOKUP_TABLE) {
      throw refused(
          "the table %s is new, and would miss the rows that the stream of its topic has read. Use app.globalTable for all rows, or aggregate(name, last()) on the stream for the rows from now on"
              .formatted(table.name()));
    }
  }

  /** A broker that is behind may hide new topics. A fill would then count rows twice. */
  private void requireVersionWithout(Fill fill) {
    boolean isAdded =
        fill.readsTopicAgain()
            || versions.stream()
                .filter(version -> !has(version, fill.name()))
                .anyMatch(
                    version ->
                        fill.feeds().stream().anyMatch(feed -> has(version, feed.table().name())));
    if (!isAdded) {
      throw refused(
          "the topics of %s are missing. If another instance is creating them, start again. If they were deleted, give it another name"
              .formatted(fill.name()));
    }
  }

  /** Whether a name has no topic yet, apart from the topic of a fill. */
  public boolean isNew(String name) {
    return !old.containsKey(name);
  }

  /** The fills that new names need. Their topics are to be created before all others. */
  public List<Fill> fills() {
    return Fill.possibleIn(topology).stream()
        .filter(fill -> isNew(fill.name()) && hasEarlierRows(fill))
        .toList();
  }

  /**
   * The topics of old names that would get the rows of a fill, with the refusal for each. They may
   * exist only while they are empty, since topics are created from the last.
   */
  public Map<String, GofkaException> behindFills() {
    Map<String, GofkaException> refusals = new TreeMap<>();
    Set<String> filled = new HashSet<>(fills().stream().map(Fill::name).toList());
    for (Graph.Name name : next.names()) {
      Optional<String> table = name.follows().stream().filter(filled::contains).findFirst();
      if (table.isPresent() && isNew(name.name())) {
        filled.add(name.name());
      } else if (table.isPresent()) {
        GofkaException refusal =
            refused(
                "%s has rows of %s, whose topics are gone, and would get these rows again. Give %1$s another name"
                    .formatted(name.name(), table.get()));
        InternalTopics.of(topology.name(), name).forEach(topic -> refusals.put(topic, refusal));
      }
    }
    return refusals;
  }

  private boolean hasEarlierRows(Fill fill) {
    // A very large version is read without its vertices, and may have had any input.
    return fill.readsTopicAgain()
        ? versions.stream()
            .filter(version -> !has(version, fill.name()))
            .anyMatch(version -> reads(version, fill.name()) || version.vertices().isEmpty())
        : fill.feeds().stream().anyMatch(feed -> !isNew(feed.table().name()));
  }

  /** The names that have topics, and that the new version lacks. */
  public List<Graph.Name> unused() {
    return old.values().stream().filter(name -> !has(next, name.name())).toList();
  }

  /** The repartition topics of streams that the new version doesn't read. */
  public List<String> unreadTopics() {
    return unused().stream()
        .filter(name -> name.kind() == NameKind.REPARTITIONING)
        .map(name -> InternalTopics.repartition(topology.name(), name.name()))
        .toList();
  }

  /**
   * @param waiting how many records wait, for those of the {@link #unreadTopics} that have any
   * @throws GofkaException.Refused unless an earlier upgrade on release 0.2.0 has left them, and no
   *     result of this version lacks them
   */
  public void checkWaiting(Map<String, Long> waiting) {
    if (waiting.keySet().stream().anyMatch(this::mustBeEmpty)) {
      throw recordsWait(waiting);
    }
  }

  /** Whether the records in one of the {@link #unreadTopics} are a reason to refuse the start. */
  private boolean mustBeEmpty(String topic) {
    return !mayBeLeftByOldUpgrade(topic)
        || versions.stream().anyMatch(version -> version.leadsToResultsOf(next, topic));
  }

  /** Release 0.2.0, which has stored no codecs, has let upgrades abandon records. */
  private boolean mayBeLeftByOldUpgrade(String topic) {
    return !versions.get(versions.size() - 1).internalTopics().contains(topic)
        && unused().stream()
            .noneMatch(
                name ->
                    !name.codecs().isEmpty()
                        && InternalTopics.of(topology.name(), name).contains(topic));
  }

  public GofkaException recordsWait(Map<String, Long> waiting) {
    return refused(describeWaiting(waiting));
  }

  public GofkaException stillWritten(String topic, String instance) {
    return refused(
        "the instance %s still writes to %s, which this version doesn't read. Keep that keyBy or repartition for one more version, with filter(value -> false) before it, or stop all old instances first"
            .formatted(instance, topic));
  }

  public static String describeWaiting(Map<String, Long> waiting) {
    return "records wait in %s, which this version doesn't read. Keep that keyBy or repartition for one more version, with filter(value -> false) before it. To drop the records, delete the topic"
        .formatted(
            waiting.entrySet().stream()
                .map(each -> "%s (at least %s)".formatted(each.getKey(), each.getValue()))
                .collect(Collectors.joining(", ")));
  }

  /**
   * @param isOfTopic it is the table of a topic, which can't get another name
   */
  public static GofkaException missedChanges(String application, String name, boolean isOfTopic) {
    String remedy =
        isOfTopic
            ? "To read its topic again, delete %s and, if it exists, %s"
                .formatted(
                    InternalTopics.changelog(application, name),
                    InternalTopics.fill(application, name))
            : "Give it another name";
    return refused(
        application, name + " was gone for a version, and has missed changes. " + remedy);
  }

  private GofkaException refused(String why) {
    return refused(topology.name(), why);
  }

  private static GofkaException refused(String application, String why) {
    return new GofkaException.Refused(
        "This version of %s can't use the state of the one before: %s, or compute everything again after: %s"
            .formatted(application, why, ShellCommand.of("gofka streams reset %s", application)),
        null);
  }
}
