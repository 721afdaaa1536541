/**
 * The typed model of a compose file: one record per concept, with source positions. Defaults are not filled in until
 * conversion. The root is {@link io.stackctl.compose.model.ComposeFile}.
 */
@NullMarked
package io.stackctl.compose.model;

import org.jspecify.annotations.NullMarked;
