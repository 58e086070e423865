package io.gofka.chaos.area;

/**
 * The answer to the fault {@code damage-record}.
 *
 * @param id of the fault
 * @param offset of the damaged batch's first record
 */
record DamagedRecord(String id, String topic, int partition, long offset) {}
