package io.gofka.backup.run;

import java.util.List;

/**
 * What a round saves of the ACLs, quotas, user groups and groups' settings.
 *
 * @param clusterFile empty if no kind could be read
 * @param warnings sentences about all that the file lacks
 */
public record SavedAccess(String clusterFile, List<String> warnings) {}
