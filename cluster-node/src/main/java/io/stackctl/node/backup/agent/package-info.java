/** Backs up and restores this node's volumes, and saves dumps of its containers. */
@NullMarked
package io.stackctl.node.backup.agent;

import org.jspecify.annotations.NullMarked;
