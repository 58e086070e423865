package io.gofka.chaos.traffic;

import io.gofka.dashboard.call.Refused;
import java.util.regex.Pattern;

/** Checks what users give, with sentences for them. */
final class Names {
  private static final int LONGEST = 60;
  private static final Pattern FORM = Pattern.compile("[A-Za-z0-9._-]+");

  private Names() {}

  static void check(String name, String what) {
    if (!FORM.matcher(name).matches() || name.length() > LONGEST) {
      throw new Refused(
          "“"
              + name
              + "” is no name for a "
              + what
              + ". It has 1 to "
              + LONGEST
              + " letters, digits, dots, dashes and underscores.");
    }
  }

  static void between(String what, long value, long least, long most) {
    if (value < least || value > most) {
      throw new Refused(what + " must be from " + least + " to " + most + ", not " + value + ".");
    }
  }
}
