/** A node's identity and its daemon's configuration. */
@NullMarked
package io.stackctl.node.member.identity;

import org.jspecify.annotations.NullMarked;
