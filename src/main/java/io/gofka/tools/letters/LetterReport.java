package io.gofka.tools.letters;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What has become of dead letters, or what would, counted by their result. */
public final class LetterReport {
  private static final int MAX_PLACES = 200;

  /** The state of a letter. */
  public enum Outcome {
    /** In a preview: it would be sent. */
    READY,
    /** It isn't sent, and another attempt changes nothing. */
    SKIPPED,
    SENT,
    /** This attempt has certainly not written it. */
    FAILED,
    /** It may be written, or still be on its way. */
    UNKNOWN;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The result that some letters share.
   *
   * @param topic empty for records that name no topic
   */
  public record Result(String topic, Outcome outcome, String why) {}

  /**
   * The letters with one result.
   *
   * @param places of the first letters
   */
  public record Group(Result result, long records, List<String> places) {
    private Group plus(Group more) {
      return new Group(
          result,
          records + more.records,
          places.size() == MAX_PLACES
              ? places
              : Stream.concat(places.stream(), more.places.stream()).limit(MAX_PLACES).toList());
    }

    private JsonObject json() {
      return new JsonObject()
          .put("topic", result.topic())
          .put("outcome", result.outcome().word())
          .put("why", result.why())
          .put("records", records)
          .put("places", new JsonArray(places));
    }
  }

  private final Map<Result, Group> groups = new LinkedHashMap<>();
  private Optional<String> unrecorded = Optional.empty();
  private boolean hasOutage;

  void add(Letter letter, Result result) {
    groups.merge(result, new Group(result, 1, List.of(letter.place())), Group::plus);
  }

  public void add(LetterReport more) {
    more.groups.forEach((result, group) -> groups.merge(result, group, Group::plus));
    unrecorded = unrecorded.or(more::unrecorded);
    hasOutage |= more.hasOutage;
  }

  void onOutage() {
    hasOutage = true;
  }

  /** Whether letters have failed for a temporary cause, so that later letters should wait. */
  public boolean hasOutage() {
    return hasOutage;
  }

  void onUnrecorded(String why) {
    unrecorded = Optional.of(why);
  }

  /** Why the journal can't be used, so that nothing keeps these letters from being sent twice. */
  public Optional<String> unrecorded() {
    return unrecorded;
  }

  public List<Group> groups() {
    return List.copyOf(groups.values());
  }

  public long count(Outcome outcome) {
    return groups.values().stream()
        .filter(group -> group.result().outcome() == outcome)
        .mapToLong(Group::records)
        .sum();
  }

  /** The number of chosen letters that are skipped, and aren't known to have gone back. */
  public long leftBehind() {
    return groups.values().stream()
        .filter(
            group ->
                group.result().outcome() == Outcome.SKIPPED
                    && !Triage.HARMLESS.contains(group.result().why()))
        .mapToLong(Group::records)
        .sum();
  }

  public JsonObject json() {
    JsonObject json =
        new JsonObject()
            .put("groups", new JsonArray(groups.values().stream().map(Group::json).toList()));
    unrecorded.ifPresent(why -> json.put("unrecorded", why));
    return json;
  }
}
