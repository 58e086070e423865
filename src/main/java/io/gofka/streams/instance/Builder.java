package io.gofka.streams.instance;

import io.gofka.client.Gofka;
import io.gofka.client.Plan;
import io.gofka.client.Position;
import io.gofka.client.value.OwnTypes;
import io.gofka.client.value.Place;
import io.gofka.common.http.Variables;
import io.gofka.streams.InstanceBuilder;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.access.ClientAccess;
import io.gofka.streams.operator.Times;
import io.gofka.streams.state.StateFolder;
import io.gofka.streams.status.Reset;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Topology;
import io.smallrye.mutiny.Uni;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/** {@link InstanceBuilder}. */
public final class Builder implements InstanceBuilder {

  /** What Kafka takes as a {@code group.instance.id}. */
  private static final Pattern INSTANCE_ID = Pattern.compile("[a-zA-Z0-9._-]{1,249}");

  private final Description app;
  private final Gofka kafka;
  private final InstanceOptions options;
  private final Optional<Folder> folder;

  private record Folder(Path path, long memoryBytes) {}

  public Builder(Description app, Gofka kafka) {
    this(
        app,
        kafka,
        new InstanceOptions(
            0,
            Optional.empty(),
            Position.earliest(),
            OptionalLong.empty(),
            Runtime.getRuntime().availableProcessors(),
            Set.of()),
        Optional.empty());
  }

  private Builder(Description app, Gofka kafka, InstanceOptions options, Optional<Folder> folder) {
    this.app = app;
    this.kafka = kafka;
    this.options = options;
    this.folder = folder;
  }

  @Override
  public InstanceBuilder stateIn(Path path) {
    return stateIn(path, StateFolder.DEFAULT_MEMORY_BYTES);
  }

  @Override
  public InstanceBuilder stateIn(Path path, long memoryBytes) {
    Objects.requireNonNull(path, "folder");
    StateFolder.requireRocksDb(memoryBytes);
    return new Builder(app, kafka, options, Optional.of(new Folder(path, memoryBytes)));
  }

  @Override
  public InstanceBuilder standbys(int copies) {
    return with(options.withStandbys(atLeast(0, copies, "standbys")));
  }

  @Override
  public InstanceBuilder instanceId(String id) {
    // Names often come from environment variables, which may not be set.
    if (id == null || !INSTANCE_ID.matcher(id).matches()) {
      throw new IllegalArgumentException(
          "instanceId needs a name of up to 249 letters, digits, dots, dashes and underscores, not "
              + (id == null ? "null" : '"' + id + '"'));
    }
    return with(options.withInstanceId(id));
  }

  @Override
  public InstanceBuilder startAt(Position ifNoOffset) {
    if (!(Objects.requireNonNull(ifNoOffset, "ifNoOffset") instanceof Place)) {
      throw OwnTypes.refuse("Position", "the static methods of Position");
    }
    return with(options.withStartAt(ifNoOffset));
  }

  @Override
  public InstanceBuilder commitEvery(Duration interval) {
    return with(options.withCommitEveryMs(Times.of(interval, 0, "commitEvery")));
  }

  @Override
  public InstanceBuilder parallelism(int tasks) {
    return with(options.withParallelism(atLeast(1, tasks, "parallelism")));
  }

  @Override
  public InstanceBuilder acceptLostState(String changelog) {
    if (!Objects.requireNonNull(changelog, "changelog").startsWith(app.name() + ".")) {
      throw new IllegalArgumentException(
          "acceptLostState needs the topic that the instance has named, such as %s.NAME.changelog, not \"%s\""
              .formatted(app.name(), changelog));
    }
    return with(options.withLostState(changelog));
  }

  private static int atLeast(int least, int number, String what) {
    if (number < least) {
      throw new IllegalArgumentException(what + " must be at least " + least + ", not " + number);
    }
    return number;
  }

  private Builder with(InstanceOptions changed) {
    return new Builder(app, kafka, changed, folder);
  }

  @Override
  public RunningStreams start() {
    Topology topology = app.finish().withDefaultsOf(new Variables(System.getenv()));
    ClientAccess client = new ClientAccess(kafka, topology.name());
    StoreOpener store =
        folder.map(where -> opener(where, client.threads().randomId())).orElse(StoreOpener.HEAP);
    RunningStreams running =
        Instance.start(topology, options, client.cluster(), client.threads(), store);
    client.closeWithClient(running);
    return running;
  }

  private StoreOpener opener(Folder where, UUID idIfNew) {
    return application -> {
      StateFolder opened = StateFolder.open(where.path(), app.name(), idIfNew);
      try {
        return new StoreOpener.Opened(
            opened.store(application, where.memoryBytes()),
            Optional.of(opened.id()),
            opened::close);
      } catch (RuntimeException | LinkageError failure) {
        opened.close();
        throw failure;
      }
    };
  }

  @Override
  public Uni<Plan> planReset() {
    return Reset.plan(kafka, app.name());
  }
}
