package io.gofka.log.partition;

import io.gofka.common.ShellCommand;
import java.io.IOException;

/** The opening of a log has stopped at damage, and has left the segments as they are. */
public final class DamagedPlaceException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient DamagedPlace place;

  DamagedPlaceException(DamagedPlace place) {
    super(
        "the disk has damaged %s from offset %s on%s. The log waits for a good copy. If no replica has a good copy, run `%s`"
            .formatted(
                place.path(),
                place.cut().offset(),
                switch (place.kind()) {
                  case UNREADABLE -> ", where a sector is unreadable";
                  case IN_TRANSACTION -> ", where a transaction may have ended";
                  case MAY_BE_TORN, CHANGED -> "";
                },
                ShellCommand.of("gofka scrub %s --give-up", place.partition().topic())));
    this.place = place;
  }

  public DamagedPlace place() {
    return place;
  }
}
