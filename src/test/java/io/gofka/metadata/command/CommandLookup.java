package io.gofka.metadata.command;

/** Finds the command of a generated request by its name. */
public final class CommandLookup {
  private CommandLookup() {}

  @SuppressWarnings("unchecked") // A command has the name of its request.
  public static <Q> Command<Q, ?> of(Q request) {
    String name = request.getClass().getSimpleName().replaceFirst("(Request|Command)$", "");
    return (Command<Q, ?>)
        Commands.all().stream()
            .filter(command -> command.toString().equals(name))
            .findFirst()
            .orElseThrow();
  }
}
