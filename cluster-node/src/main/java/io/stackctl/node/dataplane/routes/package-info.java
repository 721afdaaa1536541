/** Reads the host's routing tables and rules, to keep cluster networks away from them and to report conflicts. */
@NullMarked
package io.stackctl.node.dataplane.routes;

import org.jspecify.annotations.NullMarked;
