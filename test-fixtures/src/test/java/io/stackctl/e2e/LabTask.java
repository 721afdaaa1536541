package io.stackctl.e2e;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.util.List;
import java.util.stream.Collectors;

/** A {@link TestImages#ECHO} container on a lab host, from which a test sends requests. */
record LabTask(Member member, String container) {
    /** Represents a refused or timed-out request. */
    static final String NOBODY = "nobody";

    /** The service's task on that member. */
    static LabTask of(Member member, String service) {
        return member.host().engine().containers().stream()
                .filter(container -> container.getLabels().containsValue(service))
                .map(container -> new LabTask(member, container.getId()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no task of " + service + " runs on " + member.name()));
    }

    /** The name that the container responds with. */
    String name() {
        return container.substring(0, 12);
    }

    /** One address per network. */
    List<String> addresses() {
        return run("ip -o -4 address show scope global | sed 's,.* inet \\([0-9.]*\\)/.*,\\1,'");
    }

    /**
     * Returns the name of the container that responds at each HOST or HOST:PORT, in any order. The requests are
     * concurrent because timeouts are slow.
     */
    List<String> query(List<String> places) {
        return run(places.stream()
                .map(place -> "{ timeout 4 wget -qO- http://%s/ || echo %s; } 2>/dev/null &".formatted(place, NOBODY))
                .collect(Collectors.joining("\n", "", "\nwait")));
    }

    List<String> query(String... places) {
        return query(List.of(places));
    }

    /** Runs a shell script in the container and returns its output. */
    List<String> run(String lines) {
        var engine = member.host().engine().address();
        return Commands.output(
                Commands.path("docker", "docker.io"), "-H", engine, "exec", container, "sh", "-c", lines);
    }
}
