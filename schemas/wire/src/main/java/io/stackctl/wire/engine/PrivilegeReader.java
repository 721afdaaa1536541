package io.stackctl.wire.engine;

import io.stackctl.spec.Privileges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads a container's capabilities, ulimits and security options. */
final class PrivilegeReader {
    private static final String NO_NEW = "no-new-privileges:true";

    private PrivilegeReader() {}

    /** {@code before} supplies the options that the Docker Engine API cannot express. */
    static Privileges read(RequestObject container, Privileges before) throws SpecException {
        var ulimits = new ArrayList<Privileges.Ulimit>();
        for (var limit : container.parts("Ulimits")) {
            ulimits.add(new Privileges.Ulimit(limit.text("Name"), limit.number("Soft"), limit.number("Hard")));
        }
        ulimits.sort(Comparator.comparing(Privileges.Ulimit::name));
        long score = container.number("OomScoreAdj");
        return new Privileges(
                capabilities(container.texts("CapabilityAdd")),
                capabilities(container.texts("CapabilityDrop")),
                container.pairs("Sysctls"),
                ulimits,
                container.flag("ReadOnly"),
                before.privileged(),
                options(container.part("Privileges"), before.securityOptions()),
                score == 0 ? Optional.empty() : Optional.of((int) score),
                container.given("Isolation").filter(isolation -> !isolation.equals("default")));
    }

    private static List<String> capabilities(List<String> names) {
        return names.stream()
                .map(name -> name.strip().toUpperCase(Locale.ROOT))
                .map(name -> name.equals("ALL") || name.startsWith("CAP_") ? name : "CAP_" + name)
                .distinct()
                .sorted()
                .toList();
    }

    private static List<String> options(RequestObject privileges, List<String> before) throws SpecException {
        for (var name : List.of("CredentialSpec", "SELinuxContext", "Seccomp", "AppArmor")) {
            if (privileges.part(name).says()) {
                throw new SpecException(
                        "Privileges." + name + " cannot be set through this API yet: deploy the service from a"
                                + " compose file with security_opt");
            }
        }
        var options = new ArrayList<>(before);
        boolean wanted = privileges.flag("NoNewPrivileges");
        if (wanted && !options.contains(NO_NEW)) {
            options.add(NO_NEW);
        }
        return options;
    }
}
