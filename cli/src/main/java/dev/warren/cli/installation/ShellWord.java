package dev.warren.cli.installation;

/** Writes a path or a name into a command that a user may paste into a POSIX shell. */
public final class ShellWord {

  private ShellWord() {}

  /** Returns the text, in quotes if a shell would split or expand it. */
  public static String of(String text) {
    return text.matches("[A-Za-z0-9_./:@%+,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
