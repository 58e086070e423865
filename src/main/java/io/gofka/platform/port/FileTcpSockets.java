package io.gofka.platform.port;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Reads the TCP sockets of this machine from the tables of Linux; see proc_net(5). Blocks. */
public final class FileTcpSockets {
  private static final List<Path> TABLES =
      List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));

  private static final int LOCAL_ADDRESS_COLUMN = 1;
  private static final int STATE_COLUMN = 3;
  private static final String LISTENING = "0A";

  private FileTcpSockets() {}

  /**
   * Whether a connection has this local port, and no program listens there. A connection that was
   * closed in the last minute counts (TIME_WAIT). False on other systems.
   */
  public static boolean isHeldByConnection(int port) {
    String suffix = String.format(Locale.ROOT, ":%04X", port);
    boolean held = false;
    for (Path table : TABLES) {
      try (BufferedReader lines = Files.newBufferedReader(table)) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          String[] columns = line.contains(suffix) ? line.strip().split(" +", -1) : new String[0];
          if (columns.length > STATE_COLUMN && columns[LOCAL_ADDRESS_COLUMN].endsWith(suffix)) {
            if (columns[STATE_COLUMN].equals(LISTENING)) {
              return false;
            }
            held = true;
          }
        }
      } catch (IOException missing) {
        // The system is not Linux, or has no IPv6.
      }
    }
    return held;
  }
}
