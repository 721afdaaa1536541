package io.stackctl.node.agent.task;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Recognizes the file systems that other nodes can mount too. */
final class SharedFileSystems {
    private static final Pattern TYPES =
            Pattern.compile("nfs.*|cifs|smb.*|ceph|.*gluster.*|lustre|gfs2|ocfs2|gpfs|beegfs"
                    + "|afs|acfs|panfs|pvfs2|wekafs|9p|virtiofs|vboxsf|fuse(\\..*)?");

    private SharedFileSystems() {}

    static boolean contain(Path directory) throws IOException {
        byte[] mounts = Files.readAllBytes(Path.of("/proc/self/mounts"));
        return contain(directory.toRealPath().toString(), new String(mounts, StandardCharsets.UTF_8));
    }

    /**
     * The last mount that covers the path counts. {@link Files#getFileStore} takes the first, which is {@code autofs} for
     * a share that is mounted on demand.
     */
    static boolean contain(String path, String mountTable) {
        String escaped = path.replace("\\", "\\134").replace(" ", "\\040").replace("\t", "\\011") + "/";
        String type = "";
        int longest = 0;
        for (String line : mountTable.split("\n", -1)) {
            String[] fields = line.split(" ", -1);
            if (fields.length > 2
                    && fields[1].length() >= longest
                    && (fields[1].equals("/") || escaped.startsWith(fields[1] + "/"))) {
                longest = fields[1].length();
                type = fields[2];
            }
        }
        return TYPES.matcher(type).matches();
    }
}
