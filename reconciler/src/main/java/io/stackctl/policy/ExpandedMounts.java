package io.stackctl.policy;

import io.stackctl.policy.Permission.Kind;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks a mount against the deploy role's policy on the task's node. Only there are templates expanded, and the actual
 * driver and labels of an existing volume known.
 */
record ExpandedMounts(String service, Predicate<String> isCallerStack, Predicate<Permission> allowed) {
    List<Violation> check(MountSpec written, MountSpec expanded, Optional<MountSpec.Volume> existing) {
        var found = new ArrayList<>(HostAccess.of(service, expanded));
        if (written instanceof MountSpec.Volume asWritten
                && expanded instanceof MountSpec.Volume volume
                && !isAllowed(asWritten)
                && !isAllowed(volume)) {
            volume.name()
                    .filter(name -> Ownership.prefixLength(name, isCallerStack) == 0
                            || existing.filter(this::belongsToOutsideStack).isPresent())
                    .ifPresent(name ->
                            found.add(Violation.ofService(service, "volumes", volume.target(), Kind.VOLUME, name)));
            existing.ifPresent(onNode -> found.addAll(HostAccess.of(service, volume, onNode.effectiveDriver())));
        }
        var templates = HostAccess.of(service, written).stream()
                .map(Violation::needs)
                .filter(permission -> permission.value().contains(HostAccess.PLACEHOLDER) && allowed.test(permission))
                .toList();
        var expansions = HostAccess.of(service, expanded);
        // An admin who allowed a template has allowed its expansions, unless an expansion escapes the directory with
        // "..".
        found.removeIf(violation -> expansions.contains(violation)
                && templates.stream()
                        .anyMatch(permission ->
                                permission.kind() == violation.needs().kind())
                && !HostAccess.hasParentComponent(violation.needs().value().replace(Permission.READ_ONLY, "")));
        return found;
    }

    private boolean isAllowed(MountSpec.Volume volume) {
        return volume.name()
                .filter(name -> allowed.test(new Permission(Kind.VOLUME, name)))
                .isPresent();
    }

    private boolean belongsToOutsideStack(MountSpec.Volume existing) {
        return Optional.ofNullable(existing.labels().get(Namespace.LABEL))
                .filter(isCallerStack.negate())
                .isPresent();
    }
}
