/** What has happened: counts over time, groups of errors, logs and the audit trail. */
@NullMarked
package dev.warren.engine.history;

import org.jspecify.annotations.NullMarked;
