/**
 * Tasks and replies as messages, in Celery's message protocol v2 and its rpc result body, JSON
 * only. Independent of any broker client.
 *
 * <h2>Why it is built this way</h2>
 *
 * <ul>
 *   <li>A codec encodes each value, not the message. Its {@code Envelope} is JSON in the value's
 *       place. So a chain passes a result on, a chord collects results, and the store retries a
 *       task, all without a key and without loading a blob.
 *   <li>A value's class decides whether it has a type id ({@code TypeIds}). Subtypes inherit
 *       {@code @JsonTypeInfo}, so that equals what the declared type says, and no way has to carry
 *       declared types. {@code StyledValue} adds what only some readers need, such as zones.
 *   <li>What JSON does not tell Java, such as the class of a value inside an {@code Object},
 *       travels as {@code TypeHints} in a wrapper ({@code HintedJson}). Like an envelope, it stands
 *       in the value's place. Views remove it where they hide secrets. On the broker the hints
 *       stand beside the plain arguments, because the sender cannot know whether Python will read
 *       them.
 *   <li>{@code ValueIdentity} says when two values are the same, for keys and batches. REST and
 *       Celery get the one hint that they must also send, as {@code SubtypeNames}.
 *   <li>A secret travels inside a mark ({@code Secrets}), so a view can hide it without knowing the
 *       task. For callers that do not mark, workers announce the places of secrets, and the store
 *       keeps them ({@code KnownSecrets}). A step that waits for a signal has the places of the
 *       signal's secrets.
 *   <li>An engine's encryption is repeatable ({@code ArrivalCipher}), so a schedule or a message
 *       that comes again is unchanged.
 * </ul>
 */
@NullMarked
package dev.warren.wire;

import org.jspecify.annotations.NullMarked;
