package io.gofka.log.aside;

import io.netty.buffer.ByteBuf;
import java.util.Optional;

/**
 * A part of a set-aside folder.
 *
 * @param batches whole and with correct checksums; on the heap, so they need no release
 * @param damage a sentence about what is left out after these batches
 * @param next empty on the last page
 */
public record FolderPage(ByteBuf batches, Optional<String> damage, Optional<Cursor> next) {
  /**
   * Where a page begins.
   *
   * @param file a name in the folder; empty for its first file
   * @param offset after the last batch before this page
   */
  public record Cursor(String file, int position, long offset) {}
}
