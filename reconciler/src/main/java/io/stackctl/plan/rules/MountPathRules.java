package io.stackctl.plan.rules;

import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Finds the mount paths that every node rejects. Only a node can check what a template expands to. */
final class MountPathRules {
    private MountPathRules() {}

    static List<SpecProblem> check(ServiceSpec spec) {
        var problems = new ArrayList<SpecProblem>();
        var targets = new TreeSet<String>();
        for (var mount : spec.container().mounts()) {
            if (mount instanceof MountSpec.NamedPipe) {
                continue;
            }
            if (mount instanceof MountSpec.Bind bind && isRelative(bind.source())) {
                problems.add(problem(
                        "invalid bind mount source, must be an absolute path: " + bind.source(),
                        "use the full path on the node"));
            }
            var target =
                    mount.target().contains("{{") ? mount.target() : AnonymousVolumes.normalizePath(mount.target());
            if (isRelative(mount.target())) {
                problems.add(problem(
                        "invalid mount target, must be an absolute path: " + mount.target(),
                        relativeTargetRemedy(mount.target())));
            } else if (target.equals("/")) {
                problems.add(problem("invalid mount target, must not be '/'", "mount it at a subdirectory"));
            } else if (!targets.add(target)) {
                problems.add(problem("duplicate mount point: " + target, "give each mount its own target"));
            }
        }
        return problems;
    }

    private static String relativeTargetRemedy(String target) {
        boolean startsWithDrive = target.indexOf(':') == 1;
        return startsWithDrive
                ? "one letter before a colon is read as a Windows drive; give the volume a longer name"
                : "use the full path in the container";
    }

    private static boolean isRelative(String path) {
        return !path.startsWith("/") && !path.stripLeading().startsWith("{{");
    }

    private static SpecProblem problem(String message, String remedy) {
        return new SpecProblem(List.of("volumes"), message, remedy);
    }
}
