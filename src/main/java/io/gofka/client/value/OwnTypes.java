package io.gofka.client.value;

/** Some interfaces of the client are only for calling: what users implement can't be sent. */
public final class OwnTypes {
  private OwnTypes() {}

  /**
   * @param type name of the interface
   * @param source where users get their objects from
   */
  public static IllegalArgumentException refuse(String type, String source) {
    return new IllegalArgumentException(
        "classes of your own can't implement " + type + "; get one from " + source);
  }
}
