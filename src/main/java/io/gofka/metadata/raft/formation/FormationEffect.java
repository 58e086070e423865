package io.gofka.metadata.raft.formation;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.VoterSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** An action for the owner of a {@link Formation}. */
public sealed interface FormationEffect {

  /** Request the status of these nodes, and report each answer or failure. */
  record AskAll(int round, SortedMap<String, HostPort> peers) implements FormationEffect {
    public AskAll {
      peers = new TreeMap<>(peers);
    }
  }

  /**
   * Send this request to these controllers, by node id, and report each reply to {@link
   * DiscoveredFormation}. This node may be one of them; its own reply must be durable, too, before
   * it counts.
   */
  record AskPromise(SortedMap<String, HostPort> controllers, PromiseRequest request)
      implements FormationEffect {
    public AskPromise {
      controllers = new TreeMap<>(controllers);
    }
  }

  /** Form the quorum: store the decision, then start. This is the last effect. */
  record Form(VoterSet voters, SortedMap<String, UUID> directories) implements FormationEffect {
    public Form {
      directories = new TreeMap<>(directories);
    }
  }

  /** Join a peer's cluster: store the decision, then start. This is the last effect. */
  record Join(String peer, Optional<UUID> lostDirectory) implements FormationEffect {}

  /** Log the reason for waiting; emitted when it has changed. */
  record Waits(String why, boolean needsHelp) implements FormationEffect {}
}
