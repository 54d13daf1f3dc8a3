/** Where the command line, its applications and their data are. */
@NullMarked
package dev.warren.cli.installation;

import org.jspecify.annotations.NullMarked;
