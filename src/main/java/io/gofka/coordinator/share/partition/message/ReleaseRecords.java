package io.gofka.coordinator.share.partition.message;

/**
 * Releases all records that a member has acquired on this broker, and ends the waits of its
 * requests: its share session was closed, or its connection was lost. Acknowledgements that were
 * sent before this message are applied first. The deliveries stay counted.
 */
public record ReleaseRecords(ShareMember member) {}
