package io.gofka.chaos.demo;

import io.vertx.core.Future;
import java.util.SortedSet;

/**
 * The nodes of a demo cluster as processes of this machine, by their names in the configuration.
 * The process of the demo owns them.
 *
 * <p>All methods can be called on an event loop; futures complete there. They fail with an {@link
 * IllegalArgumentException} for an unknown name, and with an {@link IllegalStateException} when the
 * process is in another state than the method needs.
 */
public interface Processes {
  /** What a process does. */
  enum State {
    RUNNING,
    /** It is stopped by the system until it is resumed; it keeps its memory and its connections. */
    PAUSED,
    /** There is no process. */
    ENDED
  }

  /** All nodes that can be controlled, whether they run or not. */
  SortedSet<String> names();

  State state(String node);

  /** Ends the process at once; completes when it is gone. A paused one can be killed, too. */
  Future<Void> kill(String node);

  /** As {@link #kill}, and then deletes the node's data directory. */
  Future<Void> loseDisk(String node);

  /** Sends SIGSTOP to a running node. On Windows it fails with a refusal for the user. */
  Future<Void> pause(String node);

  /** Sends SIGCONT to a paused node. */
  Future<Void> resume(String node);

  /** Starts a node that has ended, with its data; completes when it serves clients again. */
  Future<Void> restart(String node);
}
