package dev.warren.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Moves the options that name the producer behind their command, as an alias needs it. */
final class LeadingOptions implements IParameterPreprocessor {
  @Override
  @SuppressWarnings("JdkObsolete") // picocli's stack, whose top is the first word
  public boolean preprocess(
      Stack<String> words, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
    List<String> moved = new ArrayList<>();
    while (words.size() > 1 && words.peek().matches("--(url|profile)(=.*)?")) {
      String option = words.pop();
      moved.add(option.contains("=") ? option : option + "=" + words.pop());
    }
    words.addAll(words.lastIndexOf("--") + 1, moved);
    return false;
  }
}
