package io.gofka.log.partition;

import io.gofka.common.ShellCommand;
import java.io.IOException;

/** The opening of a log has stopped at damage, and has left the segments as they are. */
public final class DamagedPlaceException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient DamagedPlace place;

  DamagedPlaceException(DamagedPlace place) {
    super(describe(place));
    this.place = place;
  }

  private static String describe(DamagedPlace place) {
    return switch (place.kind()) {
      case MISSING ->
          "the files in %s lack the synced %s, as when they are copied while the node runs. Put the files back, or give these offsets up with `gofka scrub --give-up`"
              .formatted(place.folder(), place.missingOffsets());
      case UNREADABLE -> describeDamage(place, ", where a sector is unreadable");
      case IN_TRANSACTION -> describeDamage(place, ", where a transaction may have ended");
      case MAY_BE_TORN, CHANGED -> describeDamage(place, "");
    };
  }

  private static String describeDamage(DamagedPlace place, String where) {
    return "the disk has damaged %s from offset %s on%s. The log waits for a good copy. If no replica has a good copy, run `%s`"
        .formatted(
            place.path(),
            place.cut().offset(),
            where,
            ShellCommand.of("gofka scrub %s --give-up", place.partition().topic()));
  }

  public DamagedPlace place() {
    return place;
  }
}
