/**
 * The client for a manager's API. The entry point is {@link io.stackctl.cli.client.ClusterClient}. It decodes the
 * messages that contain domain values, and passes on the others as they are.
 */
@NullMarked
package io.stackctl.cli.client;

import org.jspecify.annotations.NullMarked;
