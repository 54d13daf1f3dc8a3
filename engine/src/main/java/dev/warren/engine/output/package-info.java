/**
 * The values and streams of tasks.
 *
 * <h2>The path of a stream's chunk</h2>
 *
 * <pre>{@code
 * 1 TaskOutput: the chunk's origin (its step, or the step before it) and its place there
 * 2 OutputSender: what has gathered for 50 ms, cut by its size in a message → StepLine: WRITE, as a step travels
 * 3 RunClaims: only the owner writes → OutputWrites: appends, skips what it has, or retracts
 *   if those places have other texts, the answer has them: only the run can compare what is encrypted
 * 4 AfterCommit → OutputWatch → OutputRequests (Java, OutputReader) or OutputController (REST) reads behind its offset
 * }</pre>
 */
@NullMarked
package dev.warren.engine.output;

import org.jspecify.annotations.NullMarked;
