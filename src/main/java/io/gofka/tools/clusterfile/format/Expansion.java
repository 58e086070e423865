package io.gofka.tools.clusterfile.format;

import io.gofka.common.Counts;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Bounds what the reader makes of a file. Aliases, and the lists of an ACL, multiply, so a small
 * file could fill any heap. The bound grows with the file, so whatever is written out fits.
 */
final class Expansion {
  private static final int FREE_VALUES = 500_000;
  private static final int VALUES_PER_ACL = 5;
  private static final int CHARACTERS_PER_VALUE = 100;

  /** Ends the reading, which goes on after all other mistakes. */
  static final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1;

    final int line;

    private TooLarge(int line) {
      super(
          "the file expands to too much here: aliases and lists may yield about %s ACLs or %s values. Use prefixes and user groups, or split the file"
              .formatted(Counts.text(FREE_VALUES / VALUES_PER_ACL), Counts.text(FREE_VALUES)));
      this.line = line;
    }
  }

  private final Set<Path> files = new HashSet<>();
  private long valuesLeft;

  Expansion(int fileLength) {
    valuesLeft = (long) FREE_VALUES + fileLength;
  }

  void addValues(long count, int line) {
    valuesLeft -= count;
    if (valuesLeft < 0) {
      throw new TooLarge(line);
    }
  }

  void addAcls(long count, int line) {
    addValues(count * VALUES_PER_ACL, line);
  }

  void addText(String text, int line) {
    addValues(text.length() / CHARACTERS_PER_VALUE, line);
  }

  /** The text of a schema's file counts from its second use on. */
  void addFile(Path file, String text, int line) {
    if (!files.add(file.normalize())) {
      addText(text, line);
    }
  }
}
