package io.gofka.metadata.recovery;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Collects the findings of a plan, each with the names of what it concerns. */
final class Findings {
  private final Map<Finding, List<String>> subjects = new EnumMap<>(Finding.class);

  void add(Finding finding, Object subject) {
    subjects.computeIfAbsent(finding, key -> new ArrayList<>()).add(subject.toString());
  }

  Map<Finding, List<String>> all() {
    return subjects;
  }
}
