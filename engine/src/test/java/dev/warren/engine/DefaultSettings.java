package dev.warren.engine;

/** The settings of an engine that has none of its own. */
public final class DefaultSettings {
  public static final ProducerProperties PRODUCER =
      new ProducerProperties(null, null, null, null, null, null, null, null, null, null);

  private DefaultSettings() {}
}
