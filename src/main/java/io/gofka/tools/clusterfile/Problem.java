package io.gofka.tools.clusterfile;

/**
 * Why a file, or a part of it, can't be followed.
 *
 * @param line in the file, from 1; {@link #NO_LINE} if no single line is the cause
 * @param message never has a password
 */
public record Problem(int line, String message) {
  public static final int NO_LINE = 0;

  /** With its place in front: {@code cluster.yaml:12: …}. */
  public String in(String file) {
    return file + (line == NO_LINE ? "" : ":" + line) + ": " + message;
  }
}
