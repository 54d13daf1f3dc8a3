package com.example.words;

import dev.warren.TaskApi;
import java.util.List;
import java.util.Optional;

/**
 * The tasks of this worker. Callers in Java share this file; others use names such as Words.top.
 */
@TaskApi(queue = "words")
public interface Words {

  record Document(String title, String text) {}

  record WordCount(String word, int count) {}

  record Similarity(String first, String second, double cosine) {}

  /** The most frequent words of a text, the most frequent first; ten of them if n is left out. */
  List<WordCount> top(String text, Optional<Integer> n);

  /** How alike two documents are, from 0 (no word in common) to 1 (the same words as often). */
  Similarity similarity(Document first, Document second);
}
