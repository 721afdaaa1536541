package io.stackctl.node.member.host;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the processes that keep a mount busy through an open file, working directory or root directory. */
final class MountUsers {
    private static final Path PROCESSES = Path.of("/proc");

    /** The number of processes listed by name. The rest are only counted. */
    private static final int MAX_LISTED = 5;

    private MountUsers() {}

    /** Returns a list such as {@code process 4711 (bash)}; empty if none is found. */
    static String of(Path directory) {
        var users = new ArrayList<String>();
        for (var process : entries(PROCESSES)) {
            var pid = String.valueOf(process.getFileName());
            if (pid.chars().allMatch(Character::isDigit) && uses(process, directory)) {
                users.add("process " + pid + name(process));
            }
        }
        return users.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                + (users.size() > MAX_LISTED ? " and " + (users.size() - MAX_LISTED) + " more" : "");
    }

    private static boolean uses(Path process, Path directory) {
        return pointsInto(process.resolve("cwd"), directory)
                || pointsInto(process.resolve("root"), directory)
                || entries(process.resolve("fd")).stream().anyMatch(descriptor -> pointsInto(descriptor, directory));
    }

    /** A process may exit during the check, in which case it uses nothing. */
    private static boolean pointsInto(Path link, Path directory) {
        try {
            return Files.readSymbolicLink(link).startsWith(directory.toRealPath());
        } catch (IOException gone) {
            return false;
        }
    }

    private static List<Path> entries(Path directory) {
        var found = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(directory)) {
            entries.forEach(found::add);
        } catch (IOException | DirectoryIteratorException gone) {
            return List.of();
        }
        return List.copyOf(found);
    }

    private static String name(Path process) {
        try {
            return " (" + Files.readString(process.resolve("comm")).strip() + ")";
        } catch (IOException gone) {
            return "";
        }
    }
}
