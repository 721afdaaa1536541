/** A member's connections to other nodes, and the certificate that authenticates them. */
@NullMarked
package io.stackctl.node.member.peer;

import org.jspecify.annotations.NullMarked;
