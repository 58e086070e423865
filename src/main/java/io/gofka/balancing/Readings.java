package io.gofka.balancing;

import io.gofka.tools.admin.Retention;
import io.gofka.tools.balance.DiskUsage;
import java.util.Map;

/**
 * What the brokers have told about themselves.
 *
 * @param defaults by id; a broker that has not answered is missing
 */
public record Readings(DiskUsage disks, Map<Integer, Retention> defaults) {}
