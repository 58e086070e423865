package io.gofka.protocol;

import io.netty.buffer.ByteBuf;
import java.util.Optional;

/** The APIs by their Kafka names, with their stable versions. Generated. */
public enum ApiKey {

  private static final ApiKey[] BY_ID = new ApiKey[0];

  static {
    for (ApiKey api : values()) {
      BY_ID[api.id] = api;
    }
  }

  private final short id;
  private final String apiName;
  private final short lowestVersion;
  private final short highestVersion;
  private final short flexibleFrom;
  private final boolean onBroker;
  private final boolean onController;

  ApiKey(
      int id,
      String apiName,
      int lowestVersion,
      int highestVersion,
      int flexibleFrom,
      boolean onBroker,
      boolean onController) {
    this.id = (short) id;
    this.apiName = apiName;
    this.lowestVersion = (short) lowestVersion;
    this.highestVersion = (short) highestVersion;
    this.flexibleFrom = (short) flexibleFrom;
    this.onBroker = onBroker;
    this.onController = onController;
  }

  /** The API with this number, if there is one. */
  public static Optional<ApiKey> of(short id) {
    return id < 0 || id >= BY_ID.length
        ? Optional.empty()
        : Optional.ofNullable(BY_ID[id]);
  }

  /** The number in request headers. */
  public short id() {
    return id;
  }

  /** Kafka's name in its documentation, as in ListOffsets. */
  public String apiName() {
    return apiName;
  }

  /** Whether brokers answer it. */
  public boolean onBroker() {
    return onBroker;
  }

  /** Whether controllers answer it. */
  public boolean onController() {
    return onController;
  }

  /** The lowest version there is. */
  public short lowestVersion() {
    return lowestVersion;
  }

  /** The highest version that is stable. */
  public short highestVersion() {
    return highestVersion;
  }

  /** Whether this version is there and stable. */
  public boolean supports(short version) {
    return version >= lowestVersion && version <= highestVersion;
  }

  /** Whether this version has compact lengths and tagged fields (KIP-482). */
  public boolean flexible(short version) {
    return version >= flexibleFrom;
  }

  /** The version of RequestHeader before a request of this version. */
  public short requestHeaderVersion(short version) {
    return (short) (flexible(version) ? 2 : 1);
  }

  /** The version of ResponseHeader before a response of this version. */
  public short responseHeaderVersion(short version) {
    return (short) (flexible(version) && id != 18 ? 1 : 0);
  }

  /** Reads the body that follows the header; the input may have more behind it. */
  public ApiMessage readRequest(ByteBuf in, short version) {
    switch (id) {
      default:
        throw new IllegalStateException("no message for " + this);
    }
  }

  /** Reads the body that follows the header; the input may have more behind it. */
  public ApiMessage readResponse(ByteBuf in, short version) {
    switch (id) {
      default:
        throw new IllegalStateException("no message for " + this);
    }
  }

}
