/**
 * The codecs that Warren ships: encryption, and a store for large values.
 *
 * <h2>Encryption</h2>
 *
 * <p>Values are encrypted in the broker, the store, the outbox, the rows of {@code once}, and
 * blobs. An encrypted value is a third larger, plus about 150 bytes.
 *
 * <p>A direct task of a Celery client has clear arguments and a clear result. The result of any
 * stored task is encrypted, so REST and Celery get its envelope.
 *
 * <p>An engine with the encryption key follows these rules:
 *
 * <ul>
 *   <li>It encrypts arguments and signals from REST, the items of groups, schedules, and the stored
 *       tasks of Celery clients. It applies none of your own codecs.
 *   <li>Task keys, {@code unique}, debounce and idempotency keys work as without encryption. For
 *       that, the store keeps in clear text an argument that is a task's key. It also keeps a
 *       digest of the arguments of a unique call, or of a request with an {@code Idempotency-Key}.
 *       Whoever reads the database can check a guess against a digest.
 *   <li>These stay clear text: a schedule's string with a placeholder such as {@code ${tick}}, what
 *       you type into a dead letter, and a Celery client's message on its way to the engine.
 *   <li>It does not change tasks that were stored earlier, or Celery's built-in tasks other than
 *       maps.
 * </ul>
 *
 * <h2>Blobs</h2>
 *
 * <p>A blob is deleted at these times:
 *
 * <ul>
 *   <li>A direct task, chain, chord or map that succeeds: when its caller has the result.
 *   <li>A stored task: when neither the task nor a retry of it is in the store, and the blob is
 *       older than {@code keep}.
 *   <li>Anything else: failed calls, calls with a follow-up task, replacements, callers that have
 *       gone: when it is older than {@code keep}.
 * </ul>
 *
 * <p>For a direct task, {@code warren.payloads.blobs.keep} counts from its earliest start. Workers
 * look for old blobs each hour, and ask the engine about those of stored tasks. The engine then
 * reads all steps, children and retries in slices, on a thread that serves no task.
 *
 * <p>A {@code byte[]} of 100 MB goes to a worker and back, encrypted, with {@code -Xmx768m} on each
 * side. {@code ./warren test -Dit.test=LargeValuesTest} shows it for a folder and for S3 (SeaweedFS
 * 4.18).
 *
 * <p>If a server of S3 refuses checksums, build the client with {@code
 * requestChecksumCalculation(WHEN_REQUIRED)}. Child processes have the codecs of their worker;
 * those of a pool on RabbitMQ read theirs from {@code application.properties} and the environment.
 *
 * <h2>When a value cannot be decoded</h2>
 *
 * <ul>
 *   <li>An invalid key, a missing folder or bucket, a wrong region, missing or refused credentials:
 *       the application does not start.
 *   <li>An unknown or wrong key, a missing codec, a missing or changed blob, a blob store that
 *       refuses four tries: the task fails with {@code PayloadNotDecodable}, which names it. After
 *       the repair, retry a stored task, or requeue a direct task's dead letter ({@code
 *       undecodable-payload}).
 *   <li>The same, for a result: the caller gets an {@code EncodingException}.
 *   <li>The blob store does not answer, or is overloaded: a task waits in its queue. A call, or a
 *       task whose result cannot be stored, fails after four tries.
 * </ul>
 *
 * <p>A durable task is held instead of failing: resume it after the repair. In one process, dead
 * letters end with a restart, so retry the failed task.
 *
 * <p>If a direct task is delivered again after its caller has the result, its blobs are gone, and
 * that copy becomes a dead letter.
 *
 * <h2>The envelope</h2>
 *
 * <p>This travels in the place of a value that a codec has encoded:
 *
 * <pre>{@code
 * {"__warren_codecs__": [{"name": "aes-gcm", "headers": {"key": "k1"}}], "data": "Base64"}
 * }</pre>
 *
 * <p>If the value has shared values, the first codec's member {@code shared} names their blobs, so
 * that a store keeps them. The Javadoc of {@code AesGcmCodec} describes its bytes, for programs in
 * other languages. Do not use {@code __warren_codecs__} or {@code __warren_secret__} as names in
 * your own data.
 */
@NullMarked
package dev.warren.payload;

import org.jspecify.annotations.NullMarked;
