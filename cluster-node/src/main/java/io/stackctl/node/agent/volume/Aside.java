package io.stackctl.node.agent.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A volume's former data directory, which was swapped for an empty one and now lies beside it. A container that has mounted it
 * keeps it. Each step is one atomic call, and the name has the inode that the swap puts here, so a repeated step never undoes one.
 *
 * @param former the task that had the directory, or {@link #NOBODY}
 * @param successor the task for which the volume was emptied
 */
public record Aside(VolumeDirectory volume, String former, String successor, long inode) {
    public static final String NOBODY = "none";

    private static final String PREFIX = "stackctl-aside.";
    private static final Pattern NAME = Pattern.compile(Pattern.quote(PREFIX) + "([^.]+)\\.([^.]+)\\.(-?[0-9]{1,19})");
    private static final String TRASH = "stackctl-trash";

    /** Leaves the volume empty. */
    public static Aside create(VolumeDirectory volume, String former, String successor) throws IOException {
        var aside = new Aside(volume, former, successor, inode(volume.path()));
        Files.createDirectories(aside.path());
        aside.swap();
        return aside;
    }

    public static List<Aside> of(VolumeDirectory volume) throws IOException {
        try (var entries = Files.list(volume.path().resolveSibling("."))) {
            return entries.map(entry -> NAME.matcher(String.valueOf(entry.getFileName())))
                    .filter(Matcher::matches)
                    .map(name -> new Aside(volume, name.group(1), name.group(2), Long.parseLong(name.group(3))))
                    .toList();
        }
    }

    public Path path() {
        return volume.path().resolveSibling(PREFIX + former + "." + successor + "." + inode);
    }

    /** False before the first swap and after the second, when this is the successor's directory. */
    public boolean hasFormerDirectory() throws IOException {
        return inode(path()) == inode;
    }

    /** Exchanges this directory with the volume's. */
    public void swap() throws IOException {
        FileSystemCalls.exchange(volume.path(), path());
        volume.syncParent();
    }

    /** {@code target} is an empty volume that no container uses. */
    public void moveTo(VolumeDirectory target) throws IOException {
        Files.move(path(), target.path(), StandardCopyOption.ATOMIC_MOVE);
        target.syncParent();
    }

    /** Renames it first, because the rest of a partly deleted directory would look like data. */
    public void delete() throws IOException {
        emptyTrash(volume);
        Files.move(path(), volume.path().resolveSibling(TRASH), StandardCopyOption.ATOMIC_MOVE);
        emptyTrash(volume);
    }

    /** Completes an interrupted {@link #delete}. */
    public static void emptyTrash(VolumeDirectory volume) throws IOException {
        Path trash = volume.path().resolveSibling(TRASH);
        if (Files.exists(trash)) {
            FileSystemCalls.delete(trash);
        }
    }

    private static long inode(Path directory) throws IOException {
        return (long) Files.getAttribute(directory, "unix:ino");
    }
}
