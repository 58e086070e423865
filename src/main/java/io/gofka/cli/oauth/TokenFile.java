package io.gofka.cli.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.Clock;
import io.gofka.common.OwnerOnlyFiles;
import io.gofka.common.ShellCommand;
import io.gofka.common.http.IssuerHttp;
import io.vertx.core.json.JsonObject;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The saved tokens of a profile, in a file that only its owner may read. The file is replaced in
 * one step, so readers need no lock. Writers take turns by a lock on a second file, which the
 * operating system releases when a process dies.
 */
final class TokenFile {
  private static final long LOCK_POLL_MS = 20;

  /** A file lock belongs to the whole process, so its threads take turns first. */
  private static final ReentrantLock IN_PROCESS = new ReentrantLock();

  private final Path file;
  private final Path draft;
  private final Path lock;
  private final long lockWaitMs;

  TokenFile(Path file, long lockWaitMs) {
    this.file = file;
    this.draft = file.resolveSibling(file.getFileName() + ".new");
    this.lock = file.resolveSibling(file.getFileName() + ".lock");
    this.lockWaitMs = lockWaitMs;
  }

  /** Empty when there is no file, or it is damaged. */
  Optional<Tokens> read() {
    // Unlike a channel, a stream isn't closed by an interruption.
    try (InputStream in = new FileInputStream(file.toFile())) {
      return parse(Answer.json(in.readNBytes(2 * IssuerHttp.MAX_BYTES)));
    } catch (IOException failure) {
      if (failure instanceof FileNotFoundException && Files.notExists(file)) {
        return Optional.empty();
      }
      throw unusable("read", failure);
    }
  }

  void requirePrivate() {
    try {
      if (!OwnerOnlyFiles.hasPrivateMode(file)) {
        throw new ClientException(
            Kind.LOGIN_REFUSED,
            "other users may read its tokens; run: " + ShellCommand.of("chmod 600 %s", file));
      }
    } catch (NoSuchFileException loggedOut) {
      // The next read tells that.
    } catch (IOException failure) {
      throw unusable("read", failure);
    }
  }

  private static Optional<Tokens> parse(JsonObject json) {
    if (json.getValue("issuer") instanceof String issuer
        && json.getValue("clientId") instanceof String clientId
        && json.getValue("scope") instanceof String scope
        && url(json, "tokenEndpoint").isPresent()
        && json.getValue("accessToken") instanceof String access
        && json.getValue("requestedMs") instanceof Number requestedMs
        && json.getValue("lifetimeMs") instanceof Number lifetimeMs) {
      URI tokenEndpoint = url(json, "tokenEndpoint").orElseThrow();
      return Optional.of(
          new Tokens(
              new Registration(
                  issuer,
                  clientId,
                  scope,
                  Optional.ofNullable(json.getString("audience")),
                  Boolean.TRUE.equals(json.getValue("usesIdToken")),
                  tokenEndpoint,
                  url(json, "revocationEndpoint")),
              access,
              Optional.ofNullable(json.getString("refreshToken")),
              requestedMs.longValue(),
              lifetimeMs.longValue()));
    }
    return Optional.empty();
  }

  private static Optional<URI> url(JsonObject json, String field) {
    return Optional.ofNullable(json.getString(field)).flatMap(IssuerSettings::safeUrl);
  }

  private static String text(Tokens tokens) {
    Registration registration = tokens.registration();
    return new JsonObject()
        .put("issuer", registration.issuer())
        .put("clientId", registration.clientId())
        .put("scope", registration.scope())
        .put("audience", registration.audience().orElse(null))
        .put("usesIdToken", registration.usesIdToken())
        .put("tokenEndpoint", registration.tokenEndpoint().toString())
        .put(
            "revocationEndpoint", registration.revocationEndpoint().map(URI::toString).orElse(null))
        .put("accessToken", tokens.access())
        .put("refreshToken", tokens.refresh().orElse(null))
        .put("requestedMs", tokens.requestedMs())
        .put("lifetimeMs", tokens.lifetimeMs())
        .encodePrettily();
  }

  /** Needs the lock. */
  void write(Tokens tokens) {
    try {
      // A temporary file has no permissions for other users. It gets a fixed name while it is
      // empty, so that the next write or the logout removes the tokens that a crash leaves.
      Path empty = Files.createTempFile(file.getParent(), ".new", "");
      try {
        Files.move(empty, draft, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(empty);
      }
      try (FileOutputStream out = new FileOutputStream(draft.toFile())) {
        out.write(text(tokens).getBytes(UTF_8));
        out.getFD().sync();
      }
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException failure) {
      throw unusable("written", failure);
    }
  }

  /** Needs the lock. */
  void delete() {
    try {
      Files.deleteIfExists(draft);
      Files.deleteIfExists(file);
    } catch (IOException failure) {
      throw unusable("deleted", failure);
    }
  }

  /** Runs the action while no other thread or process changes the file. */
  <T> T locked(Supplier<T> action) throws InterruptedException {
    long deadlineMs = Clock.SYSTEM.nowMs() + lockWaitMs;
    if (!IN_PROCESS.tryLock(lockWaitMs, MILLISECONDS)) {
      throw busy();
    }
    try (FileChannel channel = openLock()) {
      while (channel.tryLock() == null) {
        if (Clock.SYSTEM.nowMs() >= deadlineMs) {
          throw busy();
        }
        Thread.sleep(LOCK_POLL_MS);
      }
      return action.get();
    } catch (IOException failure) {
      throw unusable("locked", failure);
    } finally {
      IN_PROCESS.unlock();
    }
  }

  /** Another user who could open the file could keep it locked. */
  private FileChannel openLock() throws IOException {
    return lock.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? FileChannel.open(
            lock,
            Set.of(CREATE, WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
        : FileChannel.open(lock, CREATE, WRITE);
  }

  private ClientException busy() {
    return new ClientException(
        Kind.UNREACHABLE,
        "another gofka command keeps " + lock + " locked; end that command if it is suspended");
  }

  private ClientException unusable(String participle, IOException failure) {
    return new ClientException(
        Kind.LOGIN_REFUSED, "the file " + file + " can't be " + participle + ": " + failure);
  }
}
