package com.example.embeddings;

import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.model.embedding.onnx.allminilml6v2q.AllMiniLmL6V2QuantizedEmbeddingModel;
import dev.warren.ProgressBar;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.WorkerPool;
import dev.warren.worker.Batch;
import dev.warren.worker.Task;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Finds the line of a file that is closest in meaning to a question. It may be killed at any time.
 */
@NullMarked
@SpringBootApplication
public class Embeddings {
  private static final TaskRef<float[]> EMBED = TaskRef.of("text.embed", float[].class);

  private final EmbeddingModel model = new AllMiniLmL6V2QuantizedEmbeddingModel();

  /** Each caller sends one text, and gets one vector. */
  @Task("text.embed")
  @Batch(size = 32, halveOnFailure = true)
  public List<float[]> embed(List<String> texts) {
    return model.embedAll(texts.stream().map(TextSegment::from).toList()).content().stream()
        .map(Embedding::vector)
        .toList();
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    if (args.length != 2 || !Files.isRegularFile(Path.of(args[0]))) {
      System.err.println("Give a text file in UTF-8, and a question.");
      System.exit(2);
    }
    System.setProperty("ai.djl.offline", "true"); // the tokenizer would report its use
    Path file = Path.of(args[0]).toAbsolutePath();
    List<String> lines =
        new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> !line.isBlank())
            .toList();

    try (ConfigurableApplicationContext app = SpringApplication.run(Embeddings.class)) {
      // With the same key, a second start finds the map, and stores nothing.
      String key = lines.size() + " lines, hash " + lines.hashCode();
      StoredMap<float[]> map =
          app.getBean(StoredTasks.class).map(EMBED.with().idempotencyKey(key), lines);
      System.out.printf("Map %s has done %d lines.%n", map.id(), map.status().done());
      ProgressBar.await(map);

      float[] question =
          Objects.requireNonNull(app.getBean(WorkerPool.class).apply(EMBED, args[1]));
      System.out.println(closest(question, lines, map.results()));
    }
  }

  private static String closest(float[] question, List<String> lines, Iterator<float[]> vectors) {
    String closest = "The file has no text.";
    double highest = Double.NEGATIVE_INFINITY;
    for (String line : lines) {
      float[] vector = vectors.next();
      double similarity =
          IntStream.range(0, vector.length).mapToDouble(i -> vector[i] * question[i]).sum();
      if (similarity > highest) {
        highest = similarity;
        closest = line;
      }
    }
    return closest;
  }
}
