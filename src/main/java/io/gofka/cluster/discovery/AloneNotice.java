package io.gofka.cluster.discovery;

import java.util.Optional;

/** Says once what to check when a node finds no others for a while. */
final class AloneNotice {
  /** So often in a row nobody must be there. The others may be starting, too. */
  static final int PATIENCE = 3;

  private final Places places;
  private int times;

  AloneNotice(Places places) {
    this.places = places;
  }

  /** To be called in regular intervals; returns the message when it is due. */
  Optional<String> onLook(boolean nobody) {
    times = nobody ? Math.min(times + 1, PATIENCE + 1) : 0;
    return times == PATIENCE ? Optional.of(message()) : Optional.empty();
  }

  private String message() {
    String check =
        places.isMulticast()
            ? "and that this network has multicast. If it hasn't, set hazelcast.members"
            : "and that the nodes can connect to each other's hazelcast.port";
    return "No other node was found %s. If others are running, check that all have the hazelcast.group %s, %s"
        .formatted(places, places.group(), check);
  }
}
