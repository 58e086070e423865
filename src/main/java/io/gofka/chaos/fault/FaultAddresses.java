package io.gofka.chaos.fault;

import io.gofka.log.message.DamageBatch;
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

  /**
   * Damages a batch of this broker. Answered by FaultVerticle. Error: INVALID_REQUEST, also on
   * every node that is not part of a demo.
   */
  public static final Address<DamageRecord, DamageBatch.Damaged> DAMAGE =
      new Address<>("fault.damage");

  /**
   * @param by who has ordered it, in words
   */
  public record DamageRecord(String by) {}

  private FaultAddresses() {}
}
