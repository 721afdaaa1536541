/**
 * The daemon's entry point and composition root. {@code KeepDns} serves DNS during a restart.
 */
@NullMarked
package io.stackctl.node;

import org.jspecify.annotations.NullMarked;
