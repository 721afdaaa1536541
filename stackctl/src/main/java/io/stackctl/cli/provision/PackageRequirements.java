package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandException;
import java.util.List;

/** Checks whether a host can meet the dependencies of the package that it is about to get. */
final class PackageRequirements {
    private static final String OWN_RUNTIME =
            "build a package that includes Java with ./package on Linux, and pass it with --package";

    private PackageRequirements() {}

    static void check(Host host, PackageFile file, PackageOptions packages, Problems problems)
            throws CommandException, InterruptedException {
        var glibc = file.needs().glibc().filter(new Version(host.facts().glibc())::isBefore);
        if (glibc.isPresent()) {
            var alternative = packages.carriedFor(host.facts())
                    .filter(_ -> !file.usesHostJava())
                    .map(carried -> ", or use the host's Java 25 with --package " + carried)
                    .orElse("");
            problems.add(
                    host,
                    "has glibc " + host.facts().glibc() + ", but " + file.describe() + " needs " + glibc.get()
                            + "; build the package with Temurin 25 in JAVA_HOME" + alternative);
            return;
        }
        var java = file.needs().java();
        if (java.isPresent()) {
            checkJava(host, java.get(), problems);
        }
    }

    private static void checkJava(Host host, String dependency, Problems problems)
            throws CommandException, InterruptedException {
        var answer = host.shell()
                .run(List.of("check_dependency", dependency))
                .lines()
                .toList();
        if (answer.contains("dependency=available")) {
            return;
        }
        var errors = answer.stream()
                .filter(line -> line.startsWith("error="))
                .map(line -> "\n  " + line.substring("error=".length()))
                .toList();
        if (answer.contains("dependency=unknown")) {
            problems.add(
                    host,
                    "needs Java 25, but apt does not work there; make sure that apt-get update and apt-get check succeed"
                            + String.join("", errors));
            return;
        }
        var distribution = host.facts().distribution().equals("ubuntu")
                ? "on Ubuntu 22.04 or newer, enable the universe component and the updates: add-apt-repository universe"
                : "use Debian 13, or Ubuntu 22.04 or newer";
        problems.add(
                host,
                "needs Java 25, which is not installed as a package and is not in its apt sources. Do one of these:"
                        + "\n  - " + distribution
                        + "\n  - add the apt repository of Temurin there: https://adoptium.net/installation/linux"
                        + "\n  - " + OWN_RUNTIME);
    }
}
