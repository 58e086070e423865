package io.gofka.metadata.command;

/**
 * A block of producer ids that only one broker may assign.
 *
 * @param first the first id
 * @param count the number of ids
 */
public record ProducerIdBlock(long first, int count) {
  /** Number of ids in a full block from the controller. */
  public static final int SIZE = 1000;
}
