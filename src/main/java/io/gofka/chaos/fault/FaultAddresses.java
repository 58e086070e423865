package io.gofka.chaos.fault;

import io.gofka.platform.bus.Address;
import java.util.List;

/** The addresses of faults that are made on purpose. */
public final class FaultAddresses {
  /**
   * Begins, ends or lists faults made on purpose in this node; replies with those that run
   * afterwards. Answered by FaultVerticle, which exists only with {@code chaos.enabled}. Error:
   * INVALID_REQUEST.
   */
  public static final Address<FaultCommand, List<RunningFault>> FAULTS = new Address<>("fault.all");

  private FaultAddresses() {}
}
