package io.gofka.streams.state;

import java.util.ArrayList;
import java.util.List;

/** How to undo the step that a task is in, and how large its open batch is. */
public final class Journal {
  /** About what an entry or a record takes on the heap, besides its bytes. */
  private static final int OVERHEAD_BYTES = 96;

  private final List<Runnable> undo = new ArrayList<>();
  private long batchBytes;
  private long bytesBeforeStep;

  public void onUndo(Runnable action) {
    undo.add(action);
  }

  /** The batch has one more entry or record. */
  public void onAdded(int bytes) {
    batchBytes += OVERHEAD_BYTES + bytes;
  }

  public void onGrown(int bytes) {
    batchBytes += bytes;
  }

  public void keepStep() {
    undo.clear();
    bytesBeforeStep = batchBytes;
  }

  public void undoStep() {
    for (int i = undo.size() - 1; i >= 0; i--) {
      undo.get(i).run();
    }
    undo.clear();
    batchBytes = bytesBeforeStep;
  }

  public long batchBytes() {
    return batchBytes;
  }

  public void onSealed() {
    batchBytes = 0;
    keepStep();
  }
}
