package io.gofka.metadata.command;

import io.gofka.platform.bus.WaitingRequest;

/**
 * Waits until this node's image has reached an offset of the metadata log. Answered with that
 * image.
 *
 * @param timeoutMs time after which it fails with REQUEST_TIMED_OUT
 */
public record AwaitMetadata(long metadataOffset, int timeoutMs) implements WaitingRequest {
  @Override
  public int maxWaitMs() {
    return timeoutMs;
  }
}
