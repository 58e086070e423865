package io.gofka.chaos.fault;

import java.util.Optional;

/** What the list of faults can be asked. */
public sealed interface FaultCommand {
  /** Begins a fault; it replaces an earlier one of the same kind at the same place. */
  record Begin(Fault fault) implements FaultCommand {}

  /**
   * Ends a fault, or all of them.
   *
   * @param id empty for all. One that has ended already is no error
   */
  record End(Optional<String> id) implements FaultCommand {}

  /** Only asks what is running. */
  record Look() implements FaultCommand {}
}
