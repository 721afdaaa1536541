/** What a member needs from its host: addresses, the engine's status, and the tmpfs for secrets. */
@NullMarked
package io.stackctl.node.member.host;

import org.jspecify.annotations.NullMarked;
