/** Who a node is and how its daemon is configured. */
@NullMarked
package io.stackctl.node.member.identity;

import org.jspecify.annotations.NullMarked;
