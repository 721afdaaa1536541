package io.stackctl.node.agent.volume;

import io.stackctl.node.io.Libc;
import io.stackctl.node.io.Libc.Function;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lets a further user use a file, through its POSIX access control list. Unlike a wider mode, that admits nobody else. */
public final class AccessList {
    private static final String ATTRIBUTE = "system.posix_acl_access";
    private static final int VERSION = 2;
    private static final int ENTRY_BYTES = 8;
    private static final int NO_ID = -1;

    private static final int OWNER = 0x01;
    private static final int USER = 0x02;
    private static final int GROUP = 0x04;
    private static final int MASK = 0x10;
    private static final int OTHER = 0x20;

    private static final int WRITE = 2;

    /** The kernel requires the entries in this order. */
    private record Subject(int tag, int id) implements Comparable<Subject> {
        @Override
        public int compareTo(Subject other) {
            return tag != other.tag ? Integer.compare(tag, other.tag) : Integer.compareUnsigned(id, other.id);
        }
    }

    private AccessList() {}

    /** Gives the user the owner's permissions, or those for reading. The entry also outlasts a change of the owner. */
    public static void admit(PinnedFile file, int uid, boolean writes) throws IOException {
        int mode = file.mode();
        int wanted = (mode >> 6) & (writes ? 7 : 7 & ~WRITE);
        boolean isNeeded = file.owner().uid() != uid && (mode & (mode >> 3) & wanted) != wanted;
        try (var libc = new Libc()) {
            SortedMap<Subject, Integer> entries = read(libc, file, mode);
            entries.merge(new Subject(USER, uid), wanted, (old, added) -> old | added);
            entries.put(new Subject(MASK, NO_ID), ((mode >> 3) & 7) | wanted);
            ByteBuffer bytes = libc.buffer()
                    .bytes()
                    .duplicate()
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(VERSION);
            entries.forEach((subject, permissions) -> bytes.putShort((short) subject.tag())
                    .putShort(permissions.shortValue())
                    .putInt(subject.id()));
            long result = libc.attempt(
                    Function.SETXATTR,
                    libc.path(file.path()),
                    libc.string(ATTRIBUTE),
                    libc.buffer().address(),
                    bytes.position(),
                    0);
            if (result < 0 && isNeeded) {
                throw new IOException(
                        "its services run as different users, and the file system refuses an access control list (error "
                                + -result + "); give them one user, or add `x-bind: upload`");
            }
        }
    }

    static boolean exists(PinnedFile file) {
        try (var libc = new Libc()) {
            return libc.attempt(Function.GETXATTR, libc.path(file.path()), libc.string(ATTRIBUTE), 0, 0) > 0;
        }
    }

    /** A file without a list has the one that its mode implies. */
    private static SortedMap<Subject, Integer> read(Libc libc, PinnedFile file, int mode) {
        var entries = new TreeMap<Subject, Integer>();
        entries.put(new Subject(OWNER, NO_ID), (mode >> 6) & 7);
        entries.put(new Subject(GROUP, NO_ID), (mode >> 3) & 7);
        entries.put(new Subject(OTHER, NO_ID), mode & 7);
        long size = libc.attempt(
                Function.GETXATTR,
                libc.path(file.path()),
                libc.string(ATTRIBUTE),
                libc.buffer().address(),
                Libc.BUFFER_BYTES - 2 * ENTRY_BYTES);
        ByteBuffer bytes = libc.buffer().bytes().duplicate().order(ByteOrder.LITTLE_ENDIAN);
        for (int at = Integer.BYTES; at + ENTRY_BYTES <= size; at += ENTRY_BYTES) {
            entries.put(new Subject(bytes.getShort(at), bytes.getInt(at + 4)), (int) bytes.getShort(at + 2));
        }
        return entries;
    }
}
