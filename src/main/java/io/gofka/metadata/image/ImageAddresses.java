package io.gofka.metadata.image;

import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;

/** How every part of a node learns the metadata. */
public final class ImageAddresses {
  /** The current image. Answered by MetadataVerticle. No errors. */
  public static final Address<CurrentImage, ClusterImage> METADATA_IMAGE =
      new Address<>("metadata.image");

  /**
   * This node has a new image. Announced by MetadataVerticle, before the request that caused the
   * change is answered.
   */
  public static final Announcement<ImageChange> METADATA_CHANGED =
      new Announcement<>("metadata.changed");

  /**
   * A new image is committed; sent by ControllerVerticle or MetadataFollowerVerticle. Answered by
   * MetadataVerticle, when it has announced {@link #METADATA_CHANGED}. No errors.
   */
  public static final Address<ImageChange, Void> METADATA_COMMITTED =
      new Address<>("metadata.committed");

  /**
   * Until when no other broker can have taken over this one's partitions because of missed
   * heartbeats. Announced by BrokerLifecycleVerticle whenever that time changes.
   */
  public static final Announcement<BrokerLease> BROKER_LEASE =
      new Announcement<>("metadata.broker-lease");

  /**
   * Whether other brokers have taken over partitions that this broker still leads according to its
   * image. Announced by LeadershipWatchVerticle at each change.
   */
  public static final Announcement<Boolean> BROKER_REPLACED =
      new Announcement<>("metadata.broker-replaced");

  /**
   * The active controller has confirmed this broker's controlled shutdown, with this broker epoch.
   * Announced by BrokerLifecycleVerticle. This node's image may not show the shutdown yet.
   */
  public static final Announcement<Long> BROKER_MAY_STOP =
      new Announcement<>("metadata.broker-may-stop");

  private ImageAddresses() {}

  /** Request for {@link #METADATA_IMAGE}. */
  public record CurrentImage() {}
}
