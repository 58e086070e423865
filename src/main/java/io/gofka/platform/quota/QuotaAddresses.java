package io.gofka.platform.quota;

import io.gofka.platform.bus.Address;

/** The addresses of the quotas. */
public final class QuotaAddresses {
  /** How quotas are used. Answered by QuotaVerticle, on nodes with Kafka listeners. No errors. */
  public static final Address<MeasureQuotas, MeasureQuotas.Measures> QUOTA_MEASURE =
      new Address<>("quota.measure");

  private QuotaAddresses() {}
}
