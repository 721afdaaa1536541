package io.stackctl.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * A Compose project and the probes that observe it, read from one file in {@code project-shapes}. After a description,
 * the file has these sections:
 *
 * <pre>
 * -- file PATH --        a file of the project, which is executable if it starts with #!
 * -- random PATH --      the size of a file that cannot be compressed
 * -- in SERVICE --       probes that run in a container of the service, one "NAME: COMMAND" per line
 * -- outside SERVICE --  probes that run outside the hosts while the service runs
 * -- crash --            the services that are killed
 * -- commands --         arguments for both docker compose and stackctl, one command per line
 * </pre>
 *
 * {@link ProjectObserver} defines the shell functions of probes, and {@link LifeStep} the words that are edited.
 */
record ProjectShape(String name, List<Section> sections) {
    private static final Path DIRECTORY = Path.of("src/test/resources/project-shapes");
    private static final Pattern HEADING = Pattern.compile("(?m)^-- (\\w+) (?:(\\S+) )?--\n");

    record Section(String kind, String subject, String text) {}

    static List<ProjectShape> all() throws IOException {
        var shapes = new ArrayList<ProjectShape>();
        try (var files = Files.list(DIRECTORY)) {
            for (var file : files.sorted().toList()) {
                shapes.add(parse(file.getFileName().toString().replace(".txt", ""), Files.readString(file)));
            }
        }
        return shapes;
    }

    private static ProjectShape parse(String name, String text) {
        var headings = HEADING.matcher(text).results().toList();
        var sections = new ArrayList<Section>();
        for (int i = 0; i < headings.size(); i++) {
            var heading = headings.get(i);
            int end = i + 1 < headings.size() ? headings.get(i + 1).start() : text.length();
            var subject = heading.group(2) == null ? "" : heading.group(2);
            sections.add(new Section(heading.group(1), subject, text.substring(heading.end(), end)));
        }
        return new ProjectShape(name, sections);
    }

    List<Section> sections(String kind) {
        return sections.stream().filter(section -> section.kind().equals(kind)).toList();
    }

    List<String> lines(String kind) {
        return sections(kind).stream()
                .flatMap(section -> section.text().lines())
                .toList();
    }

    boolean mentions(String text) {
        return sections.stream().anyMatch(section -> section.text().contains(text));
    }

    void writeTo(Path directory) {
        try {
            for (var section : sections("file")) {
                var file = Files.writeString(withParents(directory.resolve(section.subject())), section.text());
                var mode = section.text().startsWith("#!") ? "rwxr-xr-x" : "rw-r--r--";
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
            }
            for (var section : sections("random")) {
                var content = new byte[Integer.parseInt(section.text().strip())];
                new Random(1).nextBytes(content);
                Files.write(withParents(directory.resolve(section.subject())), content);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Edits the files in place, so that a container that has bound one of them sees the change. */
    void replace(Path directory, String before, String after) {
        try {
            for (var section : sections("file")) {
                var file = directory.resolve(section.subject());
                var text = Files.readString(file);
                if (text.contains(before)) {
                    Files.writeString(file, text.replace(before, after));
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Path withParents(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return file;
    }
}
