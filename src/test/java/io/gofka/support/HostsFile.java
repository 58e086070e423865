package io.gofka.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Writes the file that replaces the name server in the tests' JVM, with localhost and the machine's
 * own name. The POM names the file, because the JDK reads that property only once.
 */
public final class HostsFile implements LauncherSessionListener {
  private static final String LOCALHOST = "127.0.0.1 localhost";

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    String file = System.getProperty("jdk.net.hosts.file", "");
    if (!file.startsWith("target/")) {
      return; // Never overwrite a developer's own file.
    }
    write(file, LOCALHOST);
    try {
      var _ = InetAddress.getLocalHost();
    } catch (UnknownHostException unlisted) {
      // Only this message tells the machine's name without resolving it.
      write(file, LOCALHOST + " " + unlisted.getMessage().split(":", 2)[0]);
    }
  }

  private static void write(String file, String line) {
    try {
      Files.writeString(Path.of(file), line + "\n");
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
