package io.gofka.common;

/** A library that users of the client add to their dependencies if they need it. */
public final class OptionalLibrary {
  private OptionalLibrary() {}

  /**
   * Loads nothing of it. After this call the library can be used even if the client is on the
   * module path, and the library on the class path.
   */
  public static boolean isPresent(String oneOfItsClasses) {
    ClassLoader loader = OptionalLibrary.class.getClassLoader();
    OptionalLibrary.class.getModule().addReads(loader.getUnnamedModule());
    return loader.getResource(oneOfItsClasses.replace('.', '/') + ".class") != null;
  }
}
