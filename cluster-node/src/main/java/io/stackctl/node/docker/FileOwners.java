package io.stackctl.node.docker;

import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.spec.FileReference;
import io.stackctl.view.AssignedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Maps container user and group IDs to the host IDs that must own a container's files. With {@code --userns-remap},
 * containers run in a user namespace in which ID 0 is a different ID on the host.
 */
public record FileOwners(Range users, Range groups) {
    private static final int ALL = -1;

    /** The identity mapping, for an engine without user namespaces. */
    public static final FileOwners IDENTITY = new FileOwners(new Range(0, ALL), new Range(0, ALL));

    /** With userns-remap, the data directory is named after the host user and group of the containers' root. */
    private static final Pattern ROOT = Pattern.compile(".*/(\\d+)\\.(\\d+)/?");

    /** The default number of IDs in a user namespace. */
    private static final int DEFAULT_ID_COUNT = 65_536;

    /** The host IDs that container IDs from 0 map to. {@code count} is negative for the identity mapping. */
    public record Range(int first, int count) {}

    /**
     * Derives the mapping from the engine's {@code /info} response.
     *
     * @param users the lines of {@code /etc/subuid}, as {@code name:first:count}; {@code groups} are those of {@code
     *     /etc/subgid}
     */
    public static FileOwners read(JsonNode info, List<String> users, List<String> groups) throws RuntimeFailure {
        if (!EngineReader.hasSecurityOption(info, "userns")) {
            return IDENTITY;
        }
        var root = ROOT.matcher(info.path("DockerRootDir").asString(""));
        if (!root.matches()) {
            throw new RuntimeFailure(
                    Kind.REFUSED,
                    "cannot set the owner of secrets and configs: the engine uses --userns-remap, but its ID "
                            + "mapping cannot be determined; set userns_mode: host on the service");
        }
        return new FileOwners(range(root.group(1), users), range(root.group(2), groups));
    }

    private static Range range(String first, List<String> lines) {
        int count = lines.stream()
                .map(line -> line.strip().split(":", -1))
                .filter(fields -> fields.length == 3 && fields[1].equals(first) && fields[2].matches("\\d{1,9}"))
                .mapToInt(fields -> Integer.parseInt(fields[2]))
                .max()
                .orElse(DEFAULT_ID_COUNT);
        return new Range(Integer.parseUnsignedInt(first), count);
    }

    /**
     * Returns the files with their owners mapped to host IDs. Non-numeric IDs are left as they are and rejected when
     * the file is created.
     */
    public List<AssignedFile> remap(List<AssignedFile> files) throws RuntimeFailure {
        if (equals(IDENTITY)) {
            return files;
        }
        var remapped = new ArrayList<AssignedFile>();
        for (var file : files) {
            var reference = file.reference();
            remapped.add(new AssignedFile(
                    file.content(),
                    new FileReference(
                            reference.name(),
                            reference.version(),
                            reference.target(),
                            toHostId(users, "user", reference.uid(), reference.name()),
                            toHostId(groups, "group", reference.gid(), reference.name()),
                            reference.mode())));
        }
        return remapped;
    }

    private static String toHostId(Range range, String idKind, String id, String file) throws RuntimeFailure {
        if (!id.matches("\\d{1,10}")) {
            return id;
        }
        long containerId = Long.parseLong(id);
        if (containerId >= range.count) {
            throw new RuntimeFailure(
                    Kind.REFUSED,
                    idKind + " " + id + " of " + file
                            + " is out of range on this node: its engine runs containers in a user namespace "
                            + "(--userns-remap) with only " + range.count + " IDs");
        }
        return Long.toString(Integer.toUnsignedLong(range.first) + containerId);
    }
}
