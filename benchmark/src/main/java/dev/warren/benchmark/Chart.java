package dev.warren.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;

/** Draws rates as bars in SVG, each as a multiple of its peer's. */
final class Chart {
  private static final int LEFT = 380;
  private static final int MAX_BAR = 360;
  private static final int LINE = 20;

  /** Draws each line, given the pixels of the ratio 1. */
  private final List<DoubleFunction<String>> lines = new ArrayList<>();

  private double max = 1;

  void heading(String title) {
    lines.add(unit -> "<text x='8' font-weight='bold'>%s</text>".formatted(title));
  }

  void bar(String title, double ratio, boolean isWarren) {
    max = Math.max(max, ratio);
    lines.add(unit ->
        "<text x='20'>%s</text><rect x='%d' y='-12' width='%.0f' height='14' fill='%s'/><text x='%.0f'>%.2f</text>"
            .formatted(
                title,
                LEFT,
                ratio * unit,
                isWarren ? "#3b82c4" : "#bbb",
                LEFT + Math.max(1, ratio) * unit + 6,
                ratio));
  }

  String svg() {
    double unit = MAX_BAR / max;
    StringBuilder body = new StringBuilder();
    for (int i = 0; i < lines.size(); i++) {
      body.append(
          "<g transform='translate(0 %d)'>%s</g>\n"
              .formatted((i + 2) * LINE, lines.get(i).apply(unit)));
    }
    return """
    <svg xmlns='http://www.w3.org/2000/svg' width='800' height='%1$d' viewBox='0 0 800 %1$d' font-family='sans-serif' font-size='13'>
    <rect width='800' height='%1$d' fill='white'/>
    %2$s<path d='M%3$.0f 26V%1$d' stroke='black' stroke-dasharray='3'/>
    <text x='%3$.0f' y='18' text-anchor='middle'>the peer's rate</text>
    </svg>
    """
        .formatted((lines.size() + 2) * LINE, body, LEFT + unit);
  }
}
