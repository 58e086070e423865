package io.gofka.node.config;

import io.gofka.common.Printable;
import java.util.List;
import java.util.stream.Collectors;

/** The configuration is not accepted; the message lists all mistakes, one per line. */
public final class ConfigMistakesException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Further mistakes are only counted: a file with so many is hardly a configuration. */
  private static final int MAX_SHOWN = 100;

  private final transient List<Mistake> mistakes;
  private final transient List<String> notes;

  public ConfigMistakesException(List<Mistake> mistakes) {
    this(mistakes, List.of());
  }

  ConfigMistakesException(List<Mistake> mistakes, List<String> notes) {
    super(message(mistakes), null, false, false);
    this.mistakes = List.copyOf(mistakes);
    this.notes = List.copyOf(notes);
  }

  public List<Mistake> mistakes() {
    return mistakes;
  }

  /** Sentences about input that was ignored, which may be the cause of a mistake. */
  public List<String> notes() {
    return notes;
  }

  private static String message(List<Mistake> mistakes) {
    String heading =
        mistakes.size() == 1
            ? "The configuration has a mistake:"
            : "The configuration has " + mistakes.size() + " mistakes:";
    String more =
        mistakes.size() > MAX_SHOWN ? "\n  and " + (mistakes.size() - MAX_SHOWN) + " more" : "";
    return mistakes.stream()
        .limit(MAX_SHOWN)
        .map(mistake -> "\n  " + Printable.of(mistake.message()))
        .collect(Collectors.joining("", heading, more));
  }
}
