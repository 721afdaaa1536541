/**
 * The replicated Raft log of transactions and the resulting cluster state. Entry point: {@link
 * io.stackctl.node.store.Store}.
 */
@NullMarked
package io.stackctl.node.store;

import org.jspecify.annotations.NullMarked;
