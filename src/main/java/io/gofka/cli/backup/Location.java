package io.gofka.cli.backup;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.BucketStorage;
import io.gofka.backup.store.ChainReader;
import io.gofka.backup.store.FileStorage;
import io.gofka.backup.store.Storage;
import io.gofka.cli.CommandError;
import io.gofka.cli.CommandOutput;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigError;
import io.gofka.platform.config.RemoteConfig;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The folder or the bucket of a backup. A mixin. */
final class Location {
  private static final String PREFIX = "gofka.remote.";
  private static final List<String> SETTINGS =
      Stream.of(
              "endpoint",
              "region",
              "credentials",
              "addressing",
              "encryption",
              "kms.key.id",
              "ssl.truststore.location")
          .map(name -> PREFIX + name)
          .toList();
  private static final Pattern BUCKET = Pattern.compile("s3://([^/]+)/*(.*?)/*");

  @Parameters(
      index = "0",
      paramLabel = "LOCATION",
      description = "A folder, or s3://BUCKET/PREFIX.")
  private String text;

  @Option(
      names = "--bucket-setting",
      paramLabel = "NAME=VALUE",
      description =
          "A setting for the bucket, named as for tiered storage, such as gofka.remote.endpoint=https://s3.internal:9000. May be repeated. The keys come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; with gofka.remote.credentials=aws, from wherever Amazon's tools find them.")
  private Map<String, String> settings = new TreeMap<>();

  /** Runs a task, prints its {@link BackupException}, and returns the exit code. */
  int use(CommandOutput output, ToIntFunction<Storage> task) {
    return reporting(
        output,
        () -> {
          try (Storage storage = output.checked(this::open)) {
            return task.applyAsInt(storage);
          }
        });
  }

  static int reporting(CommandOutput output, IntSupplier task) {
    try {
      return task.getAsInt();
    } catch (BackupException failure) {
      return output.fail(new CommandError(failure.kind().name(), failure.getMessage()));
    }
  }

  /** The same for a backup that must have a point. */
  int read(CommandOutput output, ToIntFunction<Backup> task) {
    return use(
        output,
        storage -> {
          var backup = new Backup(storage);
          if (backup.names().isEmpty()) {
            throw new BackupException(
                Kind.BACKUP_NOT_FOUND,
                text
                    + " is no backup of Gofka: it has no point. `gofka backup run` writes the first.");
          }
          return task.applyAsInt(backup);
        });
  }

  static ChainReader reader(Backup backup) {
    return new ChainReader(
        backup.storage(),
        task -> {
          var thread = new Thread(task, "gofka-backup-reader");
          thread.setDaemon(true);
          thread.start();
        });
  }

  private Storage open() {
    Matcher bucket = BUCKET.matcher(text);
    if (bucket.matches()) {
      return bucket(bucket.group(1), bucket.group(2));
    }
    if (text.contains("://") || text.isBlank()) {
      throw new IllegalArgumentException("A backup is in a folder, or at s3://BUCKET/PREFIX");
    }
    if (!settings.isEmpty()) {
      throw new IllegalArgumentException(
          "--bucket-setting needs a location that begins with s3://");
    }
    return new FileStorage(Path.of(text).toAbsolutePath());
  }

  private Storage bucket(String name, String prefix) {
    for (String setting : settings.keySet()) {
      if (!SETTINGS.contains(setting)) {
        throw new IllegalArgumentException(
            "--bucket-setting takes " + String.join(", ", SETTINGS) + "; not " + setting);
      }
    }
    Map<String, String> all = new HashMap<>(settings);
    all.put("remote.log.storage.system.enable", "true");
    all.put(PREFIX + "bucket", name);
    all.put(PREFIX + "prefix", prefix.isEmpty() ? "" : prefix + "/");
    List<ConfigError> mistakes = BrokerConfigs.validate(all);
    if (!mistakes.isEmpty()) {
      throw new IllegalArgumentException(mistakes.get(0).message());
    }
    try {
      return new BucketStorage(
          Bucket.open(RemoteConfig.of(BrokerConfig.of(all)).orElseThrow(), System.getenv()));
    } catch (BucketException failure) {
      throw BucketStorage.unavailable(failure);
    }
  }

  @Override
  public String toString() {
    return text;
  }
}
