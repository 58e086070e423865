package io.gofka.mirror.status;

import io.gofka.mirror.plan.MirrorPlan.Kind;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.gofka.protocol.message.DescribeMirrorsResponse.MirrorProblem;
import io.gofka.protocol.message.DescribeMirrorsResponse.MirrorRound;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * One mirror, as users see it.
 *
 * @param mirror its options
 * @param topics sorted by name, including those that it can't create
 * @param offsetsAgeMs since group offsets were last copied
 * @param groups how many had offsets to copy then
 * @param notes causes and remedies that concern the whole mirror, in sentences
 */
public record MirrorStatus(
    DescribedMirror mirror,
    Activity activity,
    List<TopicStatus> topics,
    OptionalLong offsetsAgeMs,
    int groups,
    List<String> notes) {
  private static final String PAUSED_REMEDY =
      " The brokers keep trying. `gofka mirror set` changes the source's address and the login.";

  public enum Activity {
    /** No topic is followed, and the manager hasn't reported a round. */
    CONNECTING("connecting to"),
    COPYING("copying from"),
    PAUSED("paused, not copying from"),
    /** No topic is followed. */
    IDLE("nothing to copy from");

    private final String words;

    Activity(String words) {
      this.words = words;
    }

    /** Such as "copying from kafka-1:9092". */
    public String text(String source) {
      return words + " " + source;
    }
  }

  /**
   * @param mirror with the parts of all brokers that have answered
   */
  public static MirrorStatus of(DescribedMirror mirror) {
    MirrorRound round = Objects.requireNonNullElseGet(mirror.lastRound(), MirrorRound::new);
    boolean isPaused = round.problems().stream().anyMatch(it -> is(it, Kind.PAUSED));
    Map<String, List<MirrorProblem>> problems =
        round.problems().stream()
            .collect(Collectors.groupingBy(it -> it.topic(), TreeMap::new, Collectors.toList()));
    List<String> notes = messages(problems.remove(""));
    List<TopicStatus> topics = new ArrayList<>();
    for (DescribedMirrorTopic topic : mirror.topics()) {
      topics.add(TopicStatus.of(topic, isPaused, messages(problems.remove(topic.name()))));
    }
    problems.forEach(
        (name, some) -> {
          boolean isTaken = some.stream().anyMatch(it -> is(it, Kind.NAME_TAKEN));
          TopicState state = isTaken ? TopicState.NAME_TAKEN : TopicState.PAUSED;
          topics.add(TopicStatus.notCreated(name, state, messages(some)));
        });
    topics.sort(Comparator.comparing(TopicStatus::name));
    return new MirrorStatus(
        mirror,
        isPaused ? Activity.PAUSED : activity(topics, mirror.lastRound() != null),
        List.copyOf(topics),
        round.offsetsAgeMs() < 0 ? OptionalLong.empty() : OptionalLong.of(round.offsetsAgeMs()),
        round.groupCount(),
        notes);
  }

  private static Activity activity(List<TopicStatus> topics, boolean hasRound) {
    var states = topics.stream().map(TopicStatus::state).filter(TopicState::isFollowed).toList();
    if (states.isEmpty()) {
      return hasRound ? Activity.IDLE : Activity.CONNECTING;
    }
    return states.stream().allMatch(TopicState.PAUSED::equals) ? Activity.PAUSED : Activity.COPYING;
  }

  private static boolean is(MirrorProblem problem, Kind kind) {
    return problem.kind().equals(kind.name());
  }

  private static List<String> messages(List<MirrorProblem> problemsOrNull) {
    return Objects.requireNonNullElse(problemsOrNull, List.<MirrorProblem>of()).stream()
        .map(it -> TopicStatus.sentence(it.message()) + (is(it, Kind.PAUSED) ? PAUSED_REMEDY : ""))
        .toList();
  }

  /** The topics that exist here and are followed. */
  public List<TopicStatus> followed() {
    return topics.stream().filter(it -> it.state().isFollowed() && it.partitions() > 0).toList();
  }

  /** The sum of the followed topics; empty if there are none, or one is unknown. */
  public OptionalLong offsetsBehind() {
    return ofAll(TopicStatus::offsetsBehind).reduce(Long::sum);
  }

  /** The maximum, likewise. */
  public OptionalLong behindMs() {
    return ofAll(TopicStatus::behindMs).max();
  }

  /** The maximum, likewise. */
  public OptionalLong answerAgeMs() {
    return ofAll(TopicStatus::answerAgeMs).max();
  }

  private LongStream ofAll(Function<TopicStatus, OptionalLong> value) {
    List<OptionalLong> values = followed().stream().map(value).toList();
    return values.contains(OptionalLong.empty())
        ? LongStream.empty()
        : values.stream().mapToLong(OptionalLong::getAsLong);
  }
}
