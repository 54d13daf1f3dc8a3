package dev.warren.engine.db;

import java.util.List;

/**
 * The value of a parameter in <code>{in :name}</code>. {@link SqlValues} makes it.
 *
 * @param type the SQL type of the values
 * @param values may be empty
 */
public record SqlList(String type, List<?> values) {}
