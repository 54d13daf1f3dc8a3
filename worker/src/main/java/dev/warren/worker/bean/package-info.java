/** Reads the classes and methods of Spring beans, without creating a bean. */
@NullMarked
package dev.warren.worker.bean;

import org.jspecify.annotations.NullMarked;
