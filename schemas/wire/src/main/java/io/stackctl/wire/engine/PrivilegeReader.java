package io.stackctl.wire.engine;

import io.stackctl.spec.Privileges;
import io.stackctl.spec.SubmittedForm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads a container's capabilities, ulimits and security options. */
final class PrivilegeReader {
    private static final String NO_NEW_PRIVILEGES = "no-new-privileges:true";

    private PrivilegeReader() {}

    /** {@code previous} supplies the options that the Docker Engine API cannot express. */
    static Privileges read(RequestObject container, Privileges previous, SubmittedForm submitted) throws SpecException {
        ignoreReadOnlyField(container, "Privileged", container.flag("Privileged") == previous.privileged());
        ignoreReadOnlyField(
                container, "SecurityOpt", container.texts("SecurityOpt").equals(previous.securityOptions()));
        var ulimits = new ArrayList<Privileges.Ulimit>();
        for (var limit : container.objects("Ulimits")) {
            ulimits.add(new Privileges.Ulimit(limit.text("Name"), limit.number("Soft"), limit.number("Hard")));
        }
        ulimits.sort(Comparator.comparing(Privileges.Ulimit::name));

        return new Privileges(
                capabilities(container.texts("CapabilityAdd")),
                capabilities(container.texts("CapabilityDrop")),
                container.pairs("Sysctls"),
                ulimits,
                container.flag("ReadOnly"),
                previous.privileged(),
                options(container.object("Privileges"), previous.securityOptions(), submitted),
                Optional.empty(),
                container.optionalText("Isolation").filter(isolation -> !isolation.equals("default")));
    }

    /**
     * Ignores a field that inspect shows but Docker does not have. Clients may send it back, so only a changed value
     * causes a warning.
     */
    private static void ignoreReadOnlyField(RequestObject container, String name, boolean unchanged) {
        container.discard(name);
        if (container.has(name) && !unchanged) {
            container.warn(name, "was ignored: it can be set only in a compose file");
        }
    }

    private static List<String> capabilities(List<String> names) {
        return names.stream()
                .map(name -> name.strip().toUpperCase(Locale.ROOT))
                .map(name -> name.equals("ALL") || name.startsWith("CAP_") ? name : "CAP_" + name)
                .distinct()
                .sorted()
                .toList();
    }

    private static List<String> options(RequestObject privileges, List<String> previous, SubmittedForm submitted)
            throws SpecException {
        for (var name : List.of("CredentialSpec", "SELinuxContext", "Seccomp", "AppArmor")) {
            if (privileges.object(name).hasValue()) {
                throw new SpecException(
                        "Privileges." + name + " cannot be set through this API yet: deploy the service from a"
                                + " compose file with security_opt");
            }
        }
        var options = new ArrayList<>(previous);
        boolean wanted = privileges.flag("NoNewPrivileges");
        if (wanted && !options.contains(NO_NEW_PRIVILEGES)) {
            options.add(NO_NEW_PRIVILEGES);
        } else if (!wanted && SubmittedJson.setsNoNewPrivileges(submitted)) {
            options.remove(NO_NEW_PRIVILEGES);
        } else if (!wanted && options.contains(NO_NEW_PRIVILEGES) && privileges.has("NoNewPrivileges")) {
            privileges.discard("NoNewPrivileges");
            privileges.warn("NoNewPrivileges", "was ignored: the service's security_opt enables it");
        }
        return options;
    }
}
