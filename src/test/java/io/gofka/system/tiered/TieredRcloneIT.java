package io.gofka.system.tiered;

import io.gofka.support.InLongRuns;
import io.gofka.system.process.S3Server;
import java.io.IOException;

/** The same tests with a second implementation of S3. */
@InLongRuns
class TieredRcloneIT extends TieredStorageIT {
  @Override
  S3Server startServer() throws IOException {
    return S3Server.rclone();
  }
}
