package io.stackctl.wire;

import io.stackctl.cluster.Grant;
import io.stackctl.spec.DeployScope;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.proto.GrantMessage;
import java.util.Optional;

/**
 * Converts a spec's {@link DeployScope}, the permissions of the client that submitted it, to and from a message. That
 * message is separate from the spec's, so that a client can neither set nor read the permissions.
 */
final class ScopeCodec {
    private ScopeCodec() {}

    static Optional<GrantMessage> toMessage(ServiceSpec spec) {
        return spec.submitted()
                .scope()
                .map(scope -> TrustCodec.toMessage(new Grant(Grant.Role.DEPLOY, scope.stacks(), scope.allowances())));
    }

    static ServiceSpec withScope(ServiceSpec spec, boolean present, GrantMessage message) {
        return present
                ? spec.withSubmitted(spec.submitted()
                        .withScope(Optional.of(new DeployScope(message.getStacksList(), message.getAllowancesList()))))
                : spec;
    }
}
