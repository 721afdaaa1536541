/**
 * Diagnostics for compose files: messages with a source position, a stable code and a remedy. {@link
 * io.stackctl.diagnostic.Diagnostics} collects them and {@link io.stackctl.diagnostic.DiagnosticPrinter} displays them.
 * Depends only on {@code io.stackctl.yaml}.
 */
@NullMarked
package io.stackctl.diagnostic;

import org.jspecify.annotations.NullMarked;
