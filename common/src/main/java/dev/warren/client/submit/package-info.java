/**
 * Sends single tasks, chunks, streams, chains, groups and chords to the broker. Internal.
 *
 * <h2>The path of a map, and of a stream</h2>
 *
 * <pre>{@code
 * 1 PoolMaps: a MapResult or an ItemStream, and a ChunkSender that cuts chunks as ChunkSizing says
 * 2 a chunk → a celery.map or celery.starmap message, or in memory packed values; a chunk that is too large → two halves
 * 3 as one task; if the queue is full, the sender waits
 * 4 MapTask writes each value to a ChunkLog. After a short slice, ChunkRun gives back the items that have not begun
 * 5 SentChunk reads the ChunkReport: values go to their places, and the other items return to the ChunkSender
 * }</pre>
 *
 * <p>The buffer ({@code bufferSize}) bounds the items that are read, sent, running or unread, over
 * all machines. The header {@code warren_reports} has the id of a chunk's first item, and asks a
 * worker for a {@code ChunkReport}, and {@code warren_partial} for the values before a stored
 * chunk's failed item. Celery's workers ignore both.
 *
 * <h2>The path of what follows a task, and of a chord</h2>
 *
 * <pre>{@code
 * 1 Chain: ChainSender → the first step's message, which contains all other steps (Celery's embed.chain, the next one last)
 * 2 a worker: TaskFormat → CanvasFormat reads and checks all steps before the task runs
 * 3 Settlement → Continuations → Continuation: callbacks, the next step ───► its queue; confirmed; then the reply; then the ack
 *   into the .due of that queue instead, if this worker consumes the queue or the queue is full
 *   after a failure: errbacks, and the same failure for the steps that will never run
 * 4 ChainSender has a handle for each step; the search for lost tasks includes a step once the step before it has ended
 *
 * 1 Chord: ChordSender declares warren.chord.<uuid>, sends the tasks with this queue as their reply_to, and then the callback as a task `warren.chord`
 * 2 a worker: JobLifecycle → Chords → ChordReplies: are all replies there? If not, the message goes into the delay levels for 0.25 to 3 s
 * 3 if so: the only consumer of the queue takes all replies, and keeps them unacknowledged while the callback runs in its slot
 * 4 reply confirmed, message acknowledged, queue deleted. If the worker dies before, the next worker gets both the message and the replies
 * }</pre>
 *
 * <p>{@code Continuation} starts a chord of a Celery client that is part of a chain or a {@code
 * link}. It takes the same path, but {@code Continuations} publishes the callback to the callback's
 * queue instead of running it, so a Python worker may run it.
 *
 * <p>Celery counts the parts of a chord in its result store, but has no such store over RabbitMQ.
 * So the reply queue is the counter, and its only consumer the lock.
 */
@NullMarked
package dev.warren.client.submit;

import org.jspecify.annotations.NullMarked;
