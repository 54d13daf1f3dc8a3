/** What users give to the command line: files, standard input and arguments. */
@NullMarked
package dev.warren.cli.input;

import org.jspecify.annotations.NullMarked;
