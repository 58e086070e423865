package io.gofka.platform.config;

/** Whether a broker setting can be altered while the broker runs. */
public enum UpdateMode {
  /** Only in the file or the environment. */
  READ_ONLY,
  /** Also dynamically, for single brokers. */
  PER_BROKER,
  /** Also dynamically, for single brokers or all of them. */
  CLUSTER_WIDE
}
