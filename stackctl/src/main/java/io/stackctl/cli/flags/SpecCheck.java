package io.stackctl.cli.flags;

import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.limits.SpecLimits;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Rejects combinations of values that no single flag can check. The messages follow Docker's. */
final class SpecCheck {
    private SpecCheck() {}

    static void check(ServiceSpec spec) throws FlagException {
        checkPorts(spec);
        checkLease(spec);
        checkTargets("secret", spec.container().secrets());
        checkTargets("config", spec.container().configs());
    }

    static void checkLimits(ServiceSpec edited, ServiceSpec before) throws FlagException {
        var violations = SpecLimits.check(edited, Optional.of(before));
        if (!violations.isEmpty()) {
            throw new FlagException(violations.getFirst().message());
        }
    }

    private static void checkPorts(ServiceSpec spec) throws FlagException {
        var published = new TreeSet<String>();
        for (var port : spec.ports()) {
            boolean unique =
                    port.published().isEmpty() || published.add(port.published().get() + "/" + port.protocol());
            if (!unique) {
                throw new FlagException("duplicate published ports provided: "
                        + port.published().get() + "/" + port.protocol().text() + "; remove one with --publish-rm");
            }
            if (port.mode() == PortSpec.PublishMode.INGRESS && spec.endpointMode() == EndpointMode.DNSRR) {
                throw new FlagException("port published with ingress mode can't be used with dnsrr mode; add mode=host"
                        + " to the port, or use --endpoint-mode vip");
            }
        }
    }

    private static void checkLease(ServiceSpec spec) throws FlagException {
        boolean startFirst = spec.update().order() == Rollout.Order.START_FIRST
                || spec.rollback().order() == Rollout.Order.START_FIRST;
        if (startFirst && spec.pace().lease().isPresent()) {
            throw new FlagException(
                    "the service has a lease (x-lease), so its order must be stop-first: start-first would run "
                            + "two tasks of a slot at the same time");
        }
    }

    private static void checkTargets(String kind, List<FileReference> files) throws FlagException {
        var targets = new TreeMap<String, String>();
        for (var file : files) {
            var other = targets.put(file.target(), file.name());
            if (other != null) {
                throw new FlagException(kind + " references '" + other + "' and '" + file.name()
                        + "' have a conflicting target: '" + file.target() + "'");
            }
        }
    }
}
