package io.gofka.client.security;

/** A setting that can't be followed. The text goes on after its name, and shows no secret. */
public final class WrongSetting extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String name;
  private final String text;

  public WrongSetting(String name, String text) {
    super(name + " " + text);
    this.name = name;
    this.text = text;
  }

  public String name() {
    return name;
  }

  public String text() {
    return text;
  }
}
