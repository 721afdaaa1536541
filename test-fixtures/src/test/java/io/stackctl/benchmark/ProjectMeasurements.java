package io.stackctl.benchmark;

import io.stackctl.e2e.SampleProject;
import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/** Measures a one-line change to the app of {@code samples/project}. Run it with {@code docs/benchmarks/run-project}. */
final class ProjectMeasurements {
    private static final int ROUNDS = 3;
    private static final Pattern SENT = Pattern.compile("sent (\\d+) of \\d+ layer");

    private ProjectMeasurements() {}

    /** The argument is the results file. */
    public static void main(String[] arguments) throws IOException {
        var figures = new Figures();
        try (var sample = SampleProject.start()) {
            sample.deploy();
            for (int round = 0; round < ROUNDS; round++) {
                change(sample, "version " + (round + 2), figures);
            }
        }
        figures.write(Path.of(arguments[0]));
        System.exit(0);
    }

    /** The image is built first, so the time includes only the deploy's check of the build cache. */
    private static void change(SampleProject sample, String version, Figures figures) {
        sample.run("sed -i 's/version [0-9]*/%s/' app/notes; %s build app"
                .formatted(version, Commands.path("docker", "docker.io")));
        long built = System.nanoTime();
        var output = sample.stackctl("deploy --project --resolve-image never --detach notes");
        sample.awaitPage(sample.manager().host(), version);
        figures.add("from the end of the build to serving", Duration.ofNanos(System.nanoTime() - built));
        figures.add(
                "layers sent",
                "layers",
                SENT.matcher(output)
                        .results()
                        .mapToInt(sent -> Integer.parseInt(sent.group(1)))
                        .sum());
        sample.deploy();
    }
}
