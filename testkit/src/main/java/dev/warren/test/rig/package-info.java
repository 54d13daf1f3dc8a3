/**
 * Runs the real client, engine and worker on a broker in this process, one task at a time and by a
 * test's time. Start with {@link dev.warren.test.rig.Rig}.
 */
@NullMarked
package dev.warren.test.rig;

import org.jspecify.annotations.NullMarked;
