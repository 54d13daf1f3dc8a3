/**
 * The model test: random programs run on a real engine and worker, and rules from the docs judge
 * them. A new option is a constant of {@code Option}, a new operation one of {@code Operation}, and
 * a new rule a method of {@code Rules}.
 */
@NullMarked
package dev.warren.it.model;

import org.jspecify.annotations.NullMarked;
