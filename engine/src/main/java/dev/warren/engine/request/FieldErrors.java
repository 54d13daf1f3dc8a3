package dev.warren.engine.request;

import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Collects the errors in a JSON body, so that the answer names all of them. Not thread-safe. */
public final class FieldErrors {

  private static final int MOST = 20;

  /** An error in one field; the pointer is a JSON pointer (RFC 6901). */
  record FieldError(String pointer, String detail) {}

  private final Map<String, List<FieldError>> byPointer = new LinkedHashMap<>();

  /** Returns the refusal of a task that has this one error. */
  public static RefusalException invalid(String pointer, String detail) {
    FieldErrors errors = new FieldErrors();
    errors.add(pointer, detail);
    return errors.problem();
  }

  public void add(String pointer, String detail) {
    at(pointer).add(new FieldError(pointer, detail));
  }

  /** Adds the errors of a nested object. */
  public void addAll(String pointer, FieldErrors nested) {
    nested.all().forEach(error -> add(pointer + error.pointer(), error.detail()));
  }

  /** Fixes a field's place in the answer, for errors that a later check adds. */
  void reserve(String pointer) {
    at(pointer);
  }

  private List<FieldError> at(String pointer) {
    return byPointer.computeIfAbsent(pointer, first -> new ArrayList<>());
  }

  public boolean isEmpty() {
    return byPointer.values().stream().allMatch(List::isEmpty);
  }

  /** The fields that have errors. */
  public List<String> pointers() {
    return all().stream().map(FieldError::pointer).toList();
  }

  List<FieldError> all() {
    return byPointer.values().stream().flatMap(List::stream).toList();
  }

  /** Adds an error for each unknown field of an object. */
  public void requireKnown(JsonNode object, String pointer, Set<String> known) {
    for (String name : object.propertyNames()) {
      if (!known.contains(name)) {
        add(
            pointer + "/" + escaped(name),
            "is not known; known are " + String.join(", ", new TreeSet<>(known)));
      }
    }
  }

  /**
   * Throws if there are errors.
   *
   * @throws RefusalException {@code invalid-task} that names the first 20 errors
   */
  public void raise() {
    raise(Refusal.INVALID_TASK);
  }

  /**
   * Throws if there are errors.
   *
   * @param problem what kind of body has them
   * @throws RefusalException of this kind
   */
  public void raise(Refusal problem) {
    if (!isEmpty()) {
      throw problem(problem);
    }
  }

  /**
   * Throws if there are errors, for a body that has no nested objects.
   *
   * @throws RefusalException {@code invalid-parameter} that names the first wrong member
   */
  public void raiseAsParameter() {
    if (!isEmpty()) {
      FieldError first = all().get(0);
      throw RefusalException.invalid(first.pointer().substring(1), first.detail());
    }
  }

  /** The exception that {@link #raise} throws. There must be an error. */
  public RefusalException problem() {
    return problem(Refusal.INVALID_TASK);
  }

  /** As {@link #problem()}, of another kind. */
  public RefusalException problem(Refusal problem) {
    List<FieldError> errors = all();
    return new RefusalException(problem, summary(errors))
        .with("errors", List.copyOf(errors.subList(0, Math.min(MOST, errors.size()))));
  }

  /** Escapes a name for a JSON pointer, and truncates it. */
  private static String escaped(String name) {
    String text = name.length() <= 100 ? name : name.substring(0, 100) + "…";
    return text.replace("~", "~0").replace("/", "~1");
  }

  private static String summary(List<FieldError> errors) {
    FieldError first = errors.get(0);
    String where = first.pointer().isEmpty() ? "the body" : first.pointer();
    return errors.size() == 1
        ? where + " " + first.detail()
        : "%s %s; and %d more".formatted(where, first.detail(), errors.size() - 1);
  }
}
