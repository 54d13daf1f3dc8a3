package dev.warren.producer.web;

/** Names of schemas in the API's document that operations refer to and no Java class describes. */
public final class SchemaNames {

  public static final String PROBLEM = "Problem";
  public static final String ITEM = "Item";
  public static final String SCHEDULE = "Schedule";

  private SchemaNames() {}
}
