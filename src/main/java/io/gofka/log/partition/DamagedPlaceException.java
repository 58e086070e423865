package io.gofka.log.partition;

import io.gofka.log.disk.LogFiles;
import java.io.IOException;

/** The opening of a log has stopped at damage, and has left the segments as they are. */
public final class DamagedPlaceException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient DamagedPlace place;

  DamagedPlaceException(DamagedPlace place) {
    super(
        "the disk has damaged %s from offset %s on%s. The log waits for a good copy. If no replica has a good copy, create the empty file %s: the log then goes on without the damaged records, or ends before them and sets the rest aside"
            .formatted(
                place.path(),
                place.cut().offset(),
                switch (place.kind()) {
                  case UNREADABLE -> ", where a sector is unreadable";
                  case IN_TRANSACTION -> ", where a transaction may have ended";
                  case MAY_BE_TORN, CHANGED -> "";
                },
                LogFiles.in(place.folder(), LogFiles.GIVE_UP)));
    this.place = place;
  }

  public DamagedPlace place() {
    return place;
  }
}
