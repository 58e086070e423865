package io.gofka.platform.config;

import java.util.List;

/** What code needs to know about the values that a setting allows. */
public sealed interface ValueForm {
  enum Simple implements ValueForm {
    /** A duration among the node's own settings. */
    DURATION,
    /** The setting belongs to a feature that Gofka lacks. */
    ONLY_DEFAULT,
    /** The rule's text lists all allowed numbers. */
    FEW_NUMBERS,
    OTHER
  }

  /** One of a few words. */
  record Choice(List<String> words) implements ValueForm {}
}
