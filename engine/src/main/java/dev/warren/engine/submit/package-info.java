/**
 * Accepts tasks, for every door. Entry point: {@link dev.warren.engine.submit.Acceptor}.
 *
 * <p>A door reads its calls with {@code TaskReader}, asks {@code TaskCapacity} for room, and
 * translates each {@link dev.warren.engine.submit.Verdict}. The doors are {@code StoredSubmissions}
 * for REST, {@code IntakeWriter} for the broker, and {@code LocalCalls} for the same JVM.
 */
@NullMarked
package dev.warren.engine.submit;

import org.jspecify.annotations.NullMarked;
