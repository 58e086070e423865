package io.gofka.node.description;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;

/** The stacks of all threads. They contain names of classes and methods, and no data. */
final class ThreadDump {
  private ThreadDump() {}

  /** Blocks. */
  static String text() {
    StringBuilder text = new StringBuilder();
    for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(false, false)) {
      text.append('"').append(thread.getThreadName()).append("\" ").append(thread.getThreadState());
      if (thread.getLockName() != null) {
        text.append(" on ").append(thread.getLockName());
      }
      if (thread.getLockOwnerName() != null) {
        text.append(", held by \"").append(thread.getLockOwnerName()).append('"');
      }
      // ThreadInfo's own text ends after eight frames.
      for (StackTraceElement frame : thread.getStackTrace()) {
        text.append("\n\tat ").append(frame);
      }
      text.append("\n\n");
    }
    return text.toString();
  }
}
