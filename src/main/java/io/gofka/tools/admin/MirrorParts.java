package io.gofka.tools.admin;

import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorPartition;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.gofka.protocol.message.DescribeMirrorsResponse.MirrorRound;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Joins what the brokers say about mirrors: each knows only its own part of the progress. */
public final class MirrorParts {
  private MirrorParts() {}

  /**
   * The mirrors of the latest metadata, with the partitions of all answers; of two leaders, the one
   * with the higher epoch counts. A partition whose leader hasn't answered is missing.
   *
   * @param answers one of them is changed, and becomes the result
   */
  public static List<DescribedMirror> merge(List<DescribeMirrorsResponse> answers) {
    Map<String, MirrorRound> rounds = new HashMap<>();
    Map<UUID, List<DescribedMirrorTopic>> parts = new HashMap<>();
    for (DescribeMirrorsResponse answer : answers) {
      for (DescribedMirror mirror : answer.mirrors()) {
        if (mirror.lastRound() != null) {
          rounds.merge(mirror.name(), mirror.lastRound(), (a, b) -> a.ageMs() < b.ageMs() ? a : b);
        }
        mirror
            .topics()
            .forEach(it -> parts.computeIfAbsent(it.topicId(), id -> new ArrayList<>()).add(it));
      }
    }
    List<DescribedMirror> latest =
        answers.stream()
            .max(Comparator.comparingLong(answer -> answer.metadataOffset()))
            .map(answer -> answer.mirrors())
            .orElse(List.of());
    for (DescribedMirror mirror : latest) {
      mirror.lastRound(rounds.get(mirror.name()));
      mirror.topics().forEach(topic -> fill(topic, parts.get(topic.topicId())));
    }
    return latest;
  }

  private static void fill(DescribedMirrorTopic topic, List<DescribedMirrorTopic> parts) {
    Map<Integer, DescribedMirrorPartition> partitions = new TreeMap<>();
    parts.stream()
        .flatMap(part -> part.partitions().stream())
        .forEach(
            it ->
                partitions.merge(
                    it.index(), it, (a, b) -> a.leaderEpoch() > b.leaderEpoch() ? a : b));
    topic.partitions(List.copyOf(partitions.values()));
    topic.aborted(parts.stream().flatMap(part -> part.aborted().stream()).distinct().toList());
  }
}
