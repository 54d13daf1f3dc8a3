package com.example.words;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Tasks are methods of beans; arguments and results are whatever Jackson can read and write. */
@Component
class WordTasks implements Words {

  private final Vocabulary vocabulary;

  WordTasks(Vocabulary vocabulary) {
    this.vocabulary = vocabulary;
  }

  @Override
  public List<WordCount> top(String text, Optional<Integer> n) {
    return counts(text).entrySet().stream()
        .map(entry -> new WordCount(entry.getKey(), entry.getValue()))
        .sorted(Comparator.comparing(WordCount::count).reversed())
        .limit(n.orElse(10))
        .toList();
  }

  @Override
  public Similarity similarity(Document first, Document second) {
    Map<String, Integer> a = counts(first.text());
    Map<String, Integer> b = counts(second.text());
    double lengths = Math.sqrt(product(a, a)) * Math.sqrt(product(b, b));
    double cosine = lengths == 0 ? 0 : Math.min(1, product(a, b) / lengths);
    return new Similarity(first.title(), second.title(), cosine);
  }

  private Map<String, Integer> counts(String text) {
    Map<String, Integer> counts = new TreeMap<>();
    vocabulary.words(text).forEach(word -> counts.merge(word, 1, Integer::sum));
    return counts;
  }

  private static double product(Map<String, Integer> a, Map<String, Integer> b) {
    return a.entrySet().stream()
        .mapToDouble(entry -> (double) entry.getValue() * b.getOrDefault(entry.getKey(), 0))
        .sum();
  }
}
