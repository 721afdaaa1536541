package io.stackctl.release;

import io.stackctl.spec.FileReference;
import io.stackctl.spec.ServiceSpec;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the secrets of two versions of a service. */
public final class SecretChanges {
    private static final int MAX_NAMED = 100;

    private SecretChanges() {}

    /** Whether the spec has this value of the secret, at any path. */
    public static boolean mounts(ServiceSpec spec, FileReference secret) {
        return spec.container().secrets().stream()
                .anyMatch(other ->
                        other.name().equals(secret.name()) && other.version().equals(secret.version()));
    }

    /**
     * What the later spec has in place of the secret: another value at the same path, or else under the same name. The
     * result has the path, owner and mode of {@code secret}.
     */
    public static Optional<FileReference> successor(ServiceSpec later, FileReference secret) {
        List<FileReference> others = later.container().secrets();
        return Stream.concat(
                        others.stream().filter(other -> other.target().equals(secret.target())),
                        others.stream().filter(other -> other.name().equals(secret.name())))
                .findFirst()
                .filter(other -> !other.version().equals(secret.version()) && !mounts(later, secret))
                .map(other -> new FileReference(
                        other.name(), other.version(), secret.target(), secret.uid(), secret.gid(), secret.mode()));
    }

    /** The names of the secrets and password variables of {@code earlier} that {@code later} has replaced. */
    public static Stream<String> replaced(ServiceSpec earlier, ServiceSpec later) {
        return Stream.concat(
                earlier.container().secrets().stream()
                        .filter(secret -> successor(later, secret).isPresent())
                        .map(FileReference::name),
                Passwords.replaced(earlier, later).keySet().stream());
    }

    /** Returns {@code spec} with the secrets and passwords that {@code source} has in place of its own. */
    public static ServiceSpec withSecretsOf(ServiceSpec source, ServiceSpec spec) {
        List<FileReference> secrets = spec.container().secrets().stream()
                .map(secret -> successor(source, secret).orElse(secret))
                .toList();
        return Passwords.with(
                spec.withContainer(
                        spec.container().withFiles(secrets, spec.container().configs())),
                Passwords.replaced(spec, source));
    }

    /** Says that a rollback restores the named secrets; empty if there are none. */
    public static Optional<String> restoredNote(Collection<String> secrets) {
        List<String> names = secrets.stream().distinct().sorted().toList();
        if (names.size() <= 1) {
            return names.stream().findFirst().map(name -> "secret " + name + " returns to its earlier value");
        }
        int omitted = Math.max(0, names.size() - MAX_NAMED);
        return Optional.of("secrets " + String.join(", ", names.subList(0, names.size() - omitted))
                + (omitted > 0 ? " and " + omitted + " more" : "") + " return to their earlier values");
    }
}
