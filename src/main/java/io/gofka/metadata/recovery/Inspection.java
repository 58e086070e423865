package io.gofka.metadata.recovery;

import io.gofka.common.HostPort;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.raft.Recovery;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What one stopped node has on its disks. Inspecting the same disks again gives an equal result.
 *
 * @param numericId the configured {@code server.id}
 * @param directoryId of its metadata directory
 * @param clusterId empty if the node doesn't know it
 * @param recoveries those of which its directories have a trace
 * @param lastTerm of the last entry in a controller's log, otherwise 0
 * @param metadata empty if the node has lost it
 * @param logDirs ids of its log directories
 * @param unusableFolders of partitions: damaged, or without a topic id
 * @param settings the broker settings that give new topics their partitions and replicas
 */
public record Inspection(
    String nodeId,
    OptionalInt numericId,
    boolean isController,
    boolean isBroker,
    HostPort address,
    UUID directoryId,
    String clusterId,
    List<Recovery> recoveries,
    long lastTerm,
    Optional<MetadataExport> metadata,
    List<UUID> logDirs,
    List<InspectedLog> logs,
    List<String> unusableFolders,
    SortedMap<String, String> settings) {

  public Inspection {
    recoveries = List.copyOf(recoveries);
    logDirs = List.copyOf(logDirs);
    logs = List.copyOf(logs);
    unusableFolders = List.copyOf(unusableFolders);
    settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
  }

  /** Changes with anything that a plan relies on. */
  public String digest() {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(RecoveryFiles.encode(this));
      return HexFormat.of().formatHex(hash);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
