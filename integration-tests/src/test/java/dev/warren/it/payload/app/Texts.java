package dev.warren.it.payload.app;

import dev.warren.Calls;
import dev.warren.Secret;
import dev.warren.TaskApi;
import java.util.List;

/** Tasks for each path that a value can take. They need no Spring. */
@TaskApi
public interface Texts {

  Calls<Texts> CALLS = Calls.of(Texts.class);

  record Card(String holder, @Secret String number) {}

  String append(String text, String more);

  String upper(String text);

  String join(List<String> parts, String between);

  String failUntil(String text, int attempt);

  String replaced(String text);

  List<String> spread(String text);

  int size(int[] numbers);

  Card charge(String order, @Secret String pin, Card card);
}
