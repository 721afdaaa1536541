package io.stackctl.e2e;

import io.stackctl.fixtures.engine.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.util.List;
import java.util.stream.Collectors;

/** A container of {@link TestImages#ECHO} on a host of a lab, from which a test asks others. */
record LabTask(Member member, String container) {
    /** Stands for an answer that was refused or did not come. */
    static final String NOBODY = "nobody";

    /** The task of that service which runs there. */
    static LabTask of(Member member, String service) {
        return member.host().engine().containers().stream()
                .filter(container -> container.getLabels().containsValue(service))
                .map(container -> new LabTask(member, container.getId()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no task of " + service + " runs on " + member.name()));
    }

    /** What it answers with. */
    String name() {
        return container.substring(0, 12);
    }

    /** One for each of its networks. */
    List<String> addresses() {
        return run("ip -o -4 address show scope global | sed 's,.* inet \\([0-9.]*\\)/.*,\\1,'");
    }

    /** Who answers at each of these, HOST or HOST:PORT, in any order: all are asked at once, for silence takes its time. */
    List<String> ask(List<String> places) {
        return run(places.stream()
                .map(place -> "{ timeout 4 wget -qO- http://%s/ || echo %s; } 2>/dev/null &".formatted(place, NOBODY))
                .collect(Collectors.joining("\n", "", "\nwait")));
    }

    List<String> ask(String... places) {
        return ask(List.of(places));
    }

    /** What lines of shell write in it. */
    List<String> run(String lines) {
        var engine = member.host().engine().address();
        return Commands.output(
                Commands.path("docker", "docker.io"), "-H", engine, "exec", container, "sh", "-c", lines);
    }
}
