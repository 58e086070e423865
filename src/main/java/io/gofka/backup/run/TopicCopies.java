package io.gofka.backup.run;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.format.SavedTopic.Chain;
import io.gofka.backup.run.BackupSource.ReadOnlyTopics;
import io.gofka.backup.run.TopicCopy.Cleaning;
import io.gofka.common.Uuids;
import io.gofka.common.Words;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.MirrorSelection;
import io.gofka.mirror.plan.MirroredSettings;
import io.gofka.mirror.plan.SourceReader;
import io.gofka.mirror.plan.SourceView;
import io.gofka.mirror.plan.StricterSettings;
import io.gofka.tools.admin.TopicListing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The topics of a round. They follow the cluster, because a round may take hours. */
final class TopicCopies {
  /**
   * What a round continues.
   *
   * @param topics of the newest point; none for a full round
   * @param holdsPositions by that point, or by the user's option
   * @param isIntact whether a topic's packs may be continued
   */
  record Earlier(
      Map<String, SavedTopic> topics,
      Predicate<String> holdsPositions,
      long keepMs,
      Predicate<SavedTopic> isIntact) {}

  /** Zero and 0 for a topic that a broker names without describing it. */
  record Shape(UUID id, int partitions) {}

  private final BackupSource source;
  private final MirrorImage options;
  private final MirrorSelection selection;
  private final Earlier earlier;
  private final RandomGenerator random;
  private final Consumer<String> onWarning;
  private final long beganMs;
  private final SortedMap<String, TopicCopy> copies = new TreeMap<>();
  private final SortedMap<String, SavedTopic> incomplete = new TreeMap<>();

  /** The selected topics as they were last read. */
  private Map<String, Shape> shapes = Map.of();

  private ReadOnlyTopics readOnly = ReadOnlyTopics.NONE;
  private List<String> unselected = List.of();

  TopicCopies(
      BackupSource source,
      MirrorImage options,
      Earlier earlier,
      RandomGenerator random,
      Consumer<String> onWarning) {
    this.source = source;
    this.options = options;
    this.selection = new MirrorSelection(options);
    this.earlier = earlier;
    this.random = random;
    this.onWarning = onWarning;
    this.beganMs = source.timestampMs();
  }

  /**
   * Groups name their topics without ids. So a topic is copied only if it had its id, and was not
   * being restored, before the groups were read.
   *
   * @param listed just now
   * @return the groups, as they were before the topics were read
   */
  Listing<Map<String, GroupView>> read(TopicListing listed) {
    Map<String, Shape> before = shapesIn(listed);
    Listing<ReadOnlyTopics> unpromoted = source.readOnlyTopics();
    if (unpromoted.value().isEmpty()) {
      onWarning.accept("A half-restored topic would pass for complete: " + unpromoted.failure());
    }
    readOnly = unpromoted.value().orElse(ReadOnlyTopics.NONE);
    SourceView view = view();
    Map<String, Shape> unchanged = new HashMap<>(before);
    unchanged.entrySet().retainAll(shapes.entrySet());
    incomplete.keySet().retainAll(unchanged.keySet());
    copies.keySet().removeIf(it -> !unchanged.containsKey(it) && !view.topics().containsKey(it));
    shapes = new HashMap<>(before);
    new TreeMap<>(view.topics())
        .forEach(
            (name, topic) -> {
              if (!unchanged.containsKey(name)) {
                take(name, topic);
              }
            });
    // Brokers may disagree. The next listing then differs, and the topic is read again.
    shapes.keySet().removeIf(it -> !unchanged.containsKey(it) && !view.topics().containsKey(it));
    noteUnselected(listed);
    return view.groups();
  }

  /** Reads the topics again if some were created, deleted or have grown. */
  void update() {
    TopicListing listed = source.topics();
    if (!shapesIn(listed).equals(shapes)) {
      var _ = read(listed);
    }
  }

  /** Of the selected topics. */
  Map<String, Shape> shapesIn(TopicListing listed) {
    Map<String, Shape> found = new HashMap<>();
    listed.errors().keySet().forEach(name -> found.put(name, new Shape(Uuids.ZERO, 0)));
    listed
        .topics()
        .forEach((name, it) -> found.put(name, new Shape(it.id(), it.partitions().size())));
    found.keySet().removeIf(name -> !selection.hasTopic(name));
    return found;
  }

  private SourceView view() {
    Map<String, SourceReader.Copied> known = new TreeMap<>();
    Stream.concat(earlier.topics.values().stream(), saved().stream())
        .forEach(
            it ->
                known.put(
                    it.name(),
                    new SourceReader.Copied(it.name(), it.id(), it.partitions().size())));
    Listing<SourceView> answer = source.read(List.copyOf(known.values()));
    SourceView view =
        answer
            .value()
            .orElseThrow(
                () ->
                    new BackupException(
                        Kind.UNFINISHED, "The cluster can't be read: " + answer.failure()));
    if (!view.clusterId().equals(options.sourceClusterId())) {
      throw new BackupException(
          Kind.BACKUP_FOREIGN,
          "The address now leads to another cluster: " + view.clusterId() + ".");
    }
    return view;
  }

  private void noteUnselected(TopicListing listed) {
    unselected =
        listed.topics().keySet().stream()
            .filter(it -> !selection.hasTopic(it) && !MirrorSelection.isClustersOwn(it))
            .sorted()
            .toList();
  }

  private void take(String name, Listing<SourceView.Topic> listed) {
    TopicCopy begun = copies.remove(name);
    Shape before = shapes.get(name);
    Optional<Shape> now = listed.value().map(it -> new Shape(it.id(), it.partitions()));
    String failure =
        listed.value().map(topic -> topic.settings().failure()).orElse(listed.failure());
    if (readOnly.restoring().contains(name)) {
      addIncomplete(name, "Its restore is unfinished; see `gofka mirror`.");
    } else if (now.isPresent() && !now.get().equals(before)) {
      shapes.remove(name);
      if (before != null || earlier.topics.containsKey(name)) {
        addIncomplete(name, "It has changed during the round.");
      }
    } else if (!failure.isEmpty()) {
      addIncomplete(name, "It can't be read: " + failure + ".");
    } else {
      SourceView.Topic topic = listed.value().orElseThrow();
      boolean goesOn =
          begun != null && topic.recreation(begun.id(), begun.partitions().size()).isEmpty();
      TopicCopy copy = goesOn ? begun : begin(name, topic);
      copy.growTo(topic.partitions());
      copies.put(name, copy);
    }
  }

  private Chain newChain() {
    return new Chain(random.nextLong(), beganMs, 0, 0);
  }

  /** The point keeps the topic's earlier records. */
  private void addIncomplete(String name, String problem) {
    var settings = new SourceView.Settings(Map.of(), Set.of());
    var none = new SavedTopic(name, Uuids.ZERO, 0, "", settings, newChain(), List.of());
    incomplete.put(name, earlier.topics.getOrDefault(name, none).with(problem));
  }

  private TopicCopy begin(String name, SourceView.Topic topic) {
    Chain newChain = newChain();
    SourceView.Settings settings = restorable(topic.settings().value().orElseThrow());
    Cleaning cleaning = Cleaning.of(settings);
    Optional<SavedTopic> continued =
        Optional.ofNullable(earlier.topics.get(name))
            .filter(it -> topic.recreation(it.id(), it.partitions().size()).isEmpty())
            .filter(it -> !cleaning.isCompacted() || isYoung(it.chain()))
            .filter(earlier.isIntact);
    return new TopicCopy(
        new SavedTopic(
            name,
            topic.id(),
            topic.replicas(),
            "",
            settings,
            continued.map(SavedTopic::chain).orElse(newChain),
            continued.map(SavedTopic::partitions).orElse(List.of())),
        continued.map(it -> cleaning.or(Cleaning.of(it.settings()))).orElse(cleaning),
        source,
        onWarning);
  }

  /** A chain that is dated in the future may have any age. */
  private boolean isYoung(Chain chain) {
    return chain.beganMs() <= beganMs && beganMs - chain.beganMs() < earlier.keepMs;
  }

  private static SourceView.Settings restorable(SourceView.Settings all) {
    Map<String, String> values = new HashMap<>(all.effective());
    values
        .keySet()
        .removeIf(
            name ->
                !all.overridden().contains(name)
                    && !MirroredSettings.takesDefault(name)
                    && !StricterSettings.reads(name));
    return new SourceView.Settings(Map.copyOf(values), all.overridden());
  }

  List<TopicCopy> all() {
    return List.copyOf(copies.values());
  }

  /** Without the topics of which a partition was given up. */
  List<TopicCopy> working() {
    return copies.values().stream().filter(topic -> !topic.hasFailed()).toList();
  }

  Stream<PartitionCopy> partitions() {
    return copies.values().stream().flatMap(topic -> topic.partitions().stream());
  }

  /** A topic is recognised by its new records, so an earlier round may have recognised it. */
  SortedSet<String> positionTopics() {
    return copies.values().stream()
        .filter(it -> it.holdsPositions() || earlier.holdsPositions.test(it.name()))
        .map(TopicCopy::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Sentences on the topics and groups that no cut covers. */
  List<String> exceptions() {
    List<String> sentences = new ArrayList<>();
    if (!unselected.isEmpty()) {
      sentences.add(
          "The round has not selected %s. Programs that use such a topic may skip or repeat records."
              .formatted(Words.named("topic", unselected)));
    }
    if (!options.groups().equals(MirrorImage.DEFAULT_GROUPS)) {
      sentences.add(
          "The round has saved only the groups that match '%s'. Programs with other groups may skip or repeat records."
              .formatted(options.groups()));
    }
    var mirrored = copies.keySet().stream().filter(readOnly.mirrored()::contains).toList();
    if (!mirrored.isEmpty()) {
      sentences.add(
          "A mirror was copying %s, each partition up to a different moment. Programs that use such a topic may skip or repeat records."
              .formatted(Words.named("topic", mirrored)));
    }
    return sentences;
  }

  /** Ordered by name. The offsets describe the packs only while no piece is unpacked. */
  List<SavedTopic> saved() {
    return Stream.concat(
            copies.values().stream().map(TopicCopy::saved), incomplete.values().stream())
        .sorted(Comparator.comparing(SavedTopic::name))
        .toList();
  }
}
