package io.gofka.coordinator.group.consumer;

import io.gofka.coordinator.group.epoch.RecordSizes;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.NamePattern;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Keeps the matches of one group's regular expressions up to date. The heartbeats of a member drive
 * the search for its expression, because only they know which topics the client may describe. Each
 * heartbeat does a bounded part of it.
 */
final class TopicPatterns {
  /** Work for one heartbeat: some thousand ordinary topics, some milliseconds. */
  static final long MAX_STEPS = 1_000_000;

  /** The names of all matches are one record. */
  static final int MAX_MATCHES_BYTES = 800_000;

  private final NewTopics newTopics;
  private final Map<String, Search> searches = new HashMap<>(0);

  TopicPatterns(NewTopics newTopics) {
    this.newTopics = newTopics;
  }

  /**
   * @param complete false if further topics match, for which the record has no room
   */
  record Found(SortedSet<String> topics, boolean complete) {}

  private static final class Search {
    private final NamePattern pattern;
    private long version;
    private long refreshAtMs = Long.MIN_VALUE;

    /** Both are empty between two searches. */
    private Iterator<String> remaining = Collections.emptyIterator();

    private SortedSet<String> found = Collections.emptySortedSet();

    Search(String regex) {
      this.pattern = new NamePattern(regex, "topics");
    }
  }

  /**
   * Begins or continues the search, if one is due.
   *
   * @param known the matches so far
   * @return the matches when a search has ended
   */
  Optional<Found> search(
      String regex,
      Set<String> known,
      Predicate<String> mayDescribe,
      ClusterImage image,
      long nowMs,
      int refreshIntervalMs) {
    Search search = searches.computeIfAbsent(regex, Search::new);
    if (!search.remaining.hasNext()) {
      if (nowMs < search.refreshAtMs && search.version == newTopics.version()) {
        return Optional.empty();
      }
      Optional<List<String>> created =
          nowMs < search.refreshAtMs ? newTopics.since(search.version) : Optional.empty();
      search.version = newTopics.version();
      search.found = new TreeSet<>(created.isPresent() ? known : Set.of());
      search.remaining =
          created.isPresent() ? created.get().iterator() : image.topicsByName().keySet().iterator();
      search.refreshAtMs = created.isPresent() ? search.refreshAtMs : nowMs + refreshIntervalMs;
    }
    for (long steps = 0; steps < MAX_STEPS && search.remaining.hasNext(); ) {
      String topic = search.remaining.next();
      steps += search.pattern.steps(topic);
      if (search.pattern.matches(topic) && mayDescribe.test(topic)) {
        search.found.add(topic);
      }
    }
    return search.remaining.hasNext() ? Optional.empty() : Optional.of(end(search, image));
  }

  private static Found end(Search search, ClusterImage image) {
    SortedSet<String> topics = new TreeSet<>();
    long bytes = 0;
    for (String topic : search.found) {
      if (image.topic(topic).isPresent()) {
        bytes += RecordSizes.of(List.of(topic));
        if (bytes <= MAX_MATCHES_BYTES) {
          topics.add(topic);
        }
      }
    }
    search.found = Collections.emptySortedSet();
    search.remaining = Collections.emptyIterator();
    return new Found(Collections.unmodifiableSortedSet(topics), bytes <= MAX_MATCHES_BYTES);
  }

  boolean isSearching() {
    return searches.keySet().stream().anyMatch(this::isSearching);
  }

  boolean isSearching(String regex) {
    return searches.containsKey(regex) && searches.get(regex).remaining.hasNext();
  }

  /** False also before the first search, which a new coordinator begins at the next heartbeat. */
  boolean hasEnded(String regex) {
    return searches.containsKey(regex) && !isSearching(regex);
  }

  /** Forgets the expressions that nobody subscribes to any more. */
  void retain(Set<String> regexes) {
    searches.keySet().retainAll(regexes);
  }

  /**
   * The result of the last search was not saved, so the next heartbeat searches all topics again.
   */
  void forget(String regex) {
    searches.remove(regex);
  }
}
