package io.stackctl.cli.provision;

import io.stackctl.cluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The changes that turn hosts into nodes.
 *
 * @param peers the existing nodes that the setup has logged in to
 * @param managers the {@code ADDRESS:PORT} of the existing managers
 * @param notes advice and warnings
 */
record SetupPlan(List<Target> targets, List<Peer> peers, List<String> managers, List<String> notes) {
    /** A host that the user named. Each of {@code ufwRules} is the arguments of one ufw command. */
    record Target(
            Host host,
            String address,
            PackageFile file,
            Node.Role role,
            Optional<Replacement> replacement,
            List<String> ufwRules) {
        boolean needsInstallation() {
            return !host.facts().isMember();
        }

        private String packageStep() {
            if (host.keepsPackage(file)) {
                return "keep the installed stackctl " + file.version().text();
            }
            return "install " + file.describe() + " and its dependencies"
                    + (file.usesHostJava() ? ", including Java 25" : "");
        }

        private List<String> steps() {
            var steps = new ArrayList<String>();
            ufwRules.forEach(rule -> steps.add("ufw " + rule));
            if (host.needsAccess()) {
                steps.add(Host.ACCESS_STEP);
            }
            if (needsInstallation()) {
                if (host.facts().engineVersion().isEmpty()) {
                    steps.add("install Docker Engine from the distribution");
                }
                steps.add(packageStep());
                steps.add("become a " + role.name().toLowerCase(Locale.ROOT));
            } else {
                steps.add("is already a node; its version and role stay the same");
            }
            replacement.ifPresent(found -> steps.addAll(found.describe()));
            return steps;
        }
    }

    record Peer(Host host, List<String> ufwRules) {}

    List<String> describe() {
        var lines = new ArrayList<String>();
        for (var target : targets) {
            lines.add(target.host().name() + " (" + target.host().facts().hostname() + ", " + target.address() + ")");
            target.steps().forEach(step -> lines.add("  " + step));
        }
        for (var peer : peers) {
            if (!peer.ufwRules().isEmpty()) {
                lines.add(peer.host().name() + " (an existing node)");
                peer.ufwRules().forEach(rule -> lines.add("  ufw " + rule));
            }
        }
        lines.addAll(notes);
        return lines;
    }
}
