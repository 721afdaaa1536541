package io.stackctl.wire;

import io.stackctl.cluster.Grant;
import io.stackctl.spec.DeployScope;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.proto.GrantMessage;
import java.util.Optional;

/** Converts the scope of a spec. It is not part of the spec's message, so that a client can neither set nor read it. */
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
