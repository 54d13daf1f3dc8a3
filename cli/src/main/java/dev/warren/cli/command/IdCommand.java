package dev.warren.cli.command;

import picocli.CommandLine.Parameters;

/** A command about the one task, group or operation that an id names. */
abstract class IdCommand extends ApiCommand {
  @Parameters(paramLabel = "ID")
  String id;
}
