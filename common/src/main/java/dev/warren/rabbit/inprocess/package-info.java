/**
 * A broker inside the JVM, with as much of RabbitMQ as Warren uses. It opens no socket and writes
 * no file. Start with {@link dev.warren.rabbit.inprocess.InProcessBroker}.
 */
@NullMarked
package dev.warren.rabbit.inprocess;

import org.jspecify.annotations.NullMarked;
