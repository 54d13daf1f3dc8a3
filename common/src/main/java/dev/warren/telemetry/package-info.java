/**
 * The spans that Warren reports to tracing systems. Only this package knows Micrometer, which an
 * application may lack: {@code WarrenTelemetry} does not need it.
 */
@NullMarked
package dev.warren.telemetry;

import org.jspecify.annotations.NullMarked;
