/** What the console keeps: its sessions, and the producers that it lists. */
@NullMarked
package dev.warren.engine.console;

import org.jspecify.annotations.NullMarked;
