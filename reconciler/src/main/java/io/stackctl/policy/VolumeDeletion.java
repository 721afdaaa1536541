package io.stackctl.policy;

import io.stackctl.cluster.Grant;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides who may delete a volume. The manager enforces it, and the CLI asks before it removes the volume's stack. */
public final class VolumeDeletion {
    private VolumeDeletion() {}

    /**
     * Returns why the grant does not suffice, as a clause that follows the grant in a message.
     *
     * @param stack the stack that owns the volume; empty for none
     */
    public static Optional<String> denial(Grant grant, String stack, String volume) {
        if (grant.isAdmin()) {
            return Optional.empty();
        }
        String needsAdmin = "but deleting volume " + volume + " needs role admin";
        // A stack becomes the owner of an outside volume by declaring it, which must not suffice to delete it.
        boolean outside = new SpecPolicy(grant).allows(new Permission(Permission.Kind.VOLUME, volume));
        if (grant.role() != Grant.Role.DEPLOY || stack.isEmpty() || !grant.covers(stack) || outside) {
            return Optional.of(needsAdmin);
        }
        return patterns(grant).anyMatch(pattern -> Grant.matches(pattern, stack))
                ? Optional.empty()
                : Optional.of(
                        needsAdmin + " or --allow " + new Permission(Permission.Kind.DELETE_VOLUMES, stack).text());
    }

    /** Whether an admin has let the client delete the volumes of any stack. */
    public static boolean isGranted(Grant grant) {
        return patterns(grant).findAny().isPresent();
    }

    private static Stream<String> patterns(Grant grant) {
        return grant.allowances().stream()
                .flatMap(text -> Permission.parse(text).stream())
                .filter(permission -> permission.kind() == Permission.Kind.DELETE_VOLUMES)
                .map(Permission::value);
    }
}
