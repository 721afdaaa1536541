/**
 * Passes pathological compose files to a CLI process with little memory. It must respond to each with a result, or with
 * errors that have a location. Entry point: {@link io.stackctl.hostile.HostileFilesTest}.
 */
@NullMarked
package io.stackctl.hostile;

import org.jspecify.annotations.NullMarked;
