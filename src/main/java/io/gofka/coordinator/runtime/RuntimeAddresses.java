package io.gofka.coordinator.runtime;

import io.gofka.platform.bus.Announcement;

/** What the kinds of coordinator on a broker tell each other. */
public final class RuntimeAddresses {
  /** See {@link CoordinatorMemory}. Announced by each CoordinatorVerticle. */
  public static final Announcement<MemoryUsed> MEMORY_USED =
      new Announcement<>("coordinator.memory-used");

  /**
   * @param topic identifies the kind of coordinator
   */
  public record MemoryUsed(String topic, long bytes) {}

  private RuntimeAddresses() {}
}
