/**
 * Tests of an application's tasks, without a broker. Entry points: {@link
 * dev.warren.test.WarrenTest} and {@link dev.warren.test.WarrenProbe}.
 */
@NullMarked
package dev.warren.test;

import org.jspecify.annotations.NullMarked;
