/** This host's cluster membership: joining, identity and data files, role, and leaving. */
@NullMarked
package io.stackctl.node.member;

import org.jspecify.annotations.NullMarked;
