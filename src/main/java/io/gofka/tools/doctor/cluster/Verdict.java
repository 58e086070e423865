package io.gofka.tools.doctor.cluster;

import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the findings of one check. A check with a gap in its facts never counts as passed. */
final class Verdict {
  private final Check check;
  private final List<Finding> problems = new ArrayList<>();
  private final Set<String> gaps = new LinkedHashSet<>();

  Verdict(Check check) {
    this.check = check;
  }

  /** Returns the items, and notes the gaps. */
  <T> List<T> use(Known<T> known) {
    gaps.addAll(known.gaps());
    return known.items();
  }

  void gap(String why) {
    gaps.add(why);
  }

  void add(Finding problem) {
    problems.add(problem);
  }

  void warn(Cause cause, String text, String remedy) {
    add(Finding.warning(check, cause, text, remedy));
  }

  void fail(Cause cause, String text, String remedy) {
    add(Finding.failure(check, cause, text, remedy));
  }

  /** The worst findings first. */
  List<Finding> orPassed(String text) {
    List<Finding> all = new ArrayList<>(problems);
    all.sort(Comparator.comparing(Finding::status).reversed());
    if (!gaps.isEmpty()) {
      all.add(Finding.notChecked(check, String.join(" ", gaps)));
    }
    return all.isEmpty() ? List.of(Finding.ok(check, text)) : all;
  }
}
