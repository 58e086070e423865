package io.gofka.tools.clusterfile;

import java.util.Collection;
import java.util.Comparator;
import java.util.stream.Collectors;

/** A file is refused before anything has changed. The message has one line for each problem. */
public final class ClusterFileException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ClusterFileException(String file, Collection<Problem> problems) {
    super(
        problems.stream()
            .distinct()
            .sorted(Comparator.comparingInt(Problem::line))
            .map(problem -> problem.in(file).replaceAll("\\p{Cntrl}+", " "))
            .collect(Collectors.joining("\n")));
  }
}
