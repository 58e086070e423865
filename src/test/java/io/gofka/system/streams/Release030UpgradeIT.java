package io.gofka.system.streams;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.EarlierRelease;

/** The same upgrade from release 0.3.0. */
@InLongRuns
@Needs(Need.GIT)
class Release030UpgradeIT extends ReleaseUpgradeIT {
  @Override
  EarlierRelease release() {
    return EarlierRelease.V0_3_0;
  }
}
