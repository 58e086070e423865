package guide.streams;

import static java.time.Duration.*;

import io.gofka.client.*;
import io.gofka.streams.*;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The examples that need an instance. */
@SuppressWarnings("UnusedVariable") // They show the types of the answers.
class Running {
  RunningStreams start(Streams app, Gofka kafka) {
    RunningStreams running =
        app.on(kafka)
            .stateIn(Path.of("/var/lib/shop"))
            .standbys(1)
            .instanceId(System.getenv("HOSTNAME"))
            .start();
    return running;
  }

  void ask(
      RunningStreams running,
      Table<String, Long> spent,
      WindowedTable<String, Shop.Order, Long> hourly,
      Instant now) {
    Uni<Optional<Long>> cents = running.get(spent, "customer-7");
    Multi<Map.Entry<String, Long>> all = running.scan(spent);
    Multi<Window<String, Long>> today =
        running.windows(hourly, "customer-7", now.minus(ofDays(1)), now);
  }

  void reset(Streams app, Gofka kafka) {
    Plan reset = app.on(kafka).planReset().await().indefinitely();
    System.out.println(reset); // the offsets and internal topics that it deletes
    reset.apply().await().indefinitely();
  }
}
