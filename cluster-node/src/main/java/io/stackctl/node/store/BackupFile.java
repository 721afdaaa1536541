package io.stackctl.node.store;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.wire.DecodeException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;

/**
 * Reads and writes a cluster backup: a plaintext header, then the state, including all keys and secrets, encrypted with
 * a passphrase. Each file has its own salt, and each encrypted part authenticates the whole header.
 */
public final class BackupFile {
    private static final int SALT_BYTES = 16;
    /** A backup corresponds to no Raft log entry. */
    private static final long NO_INDEX = 0;

    private BackupFile() {}

    /** The contents of a backup. */
    public record Content(BackupLabel label, ClusterState state) {}

    /** The slow part of writing a backup. Files can share it, because {@link DataCipher} derives a new key from it for each. */
    public static final class Key {
        private final Passphrase passphrase;
        private final int rounds;
        private final byte[] salt = new byte[SALT_BYTES];
        private final byte[] derived;

        public Key(Passphrase passphrase) {
            this(passphrase, DisasterRecoveryLimits.BACKUP_KEY_ROUNDS);
        }

        Key(Passphrase passphrase, int rounds) {
            this.passphrase = passphrase;
            this.rounds = rounds;
            new SecureRandom().nextBytes(salt);
            this.derived = passphrase.key(salt, rounds);
        }

        public boolean isFor(Passphrase other) {
            return passphrase.equals(other);
        }
    }

    /**
     * Writes the state, holding one encrypted part (see {@link StateParts}) in memory at a time. Leaves the stream
     * open.
     */
    public static void write(OutputStream stream, ClusterState state, BackupLabel label, Passphrase passphrase)
            throws IOException {
        write(stream, state, label, passphrase, DisasterRecoveryLimits.BACKUP_KEY_ROUNDS);
    }

    static void write(OutputStream stream, ClusterState state, BackupLabel label, Passphrase passphrase, int rounds)
            throws IOException {
        write(stream, state, label, new Key(passphrase, rounds));
    }

    public static void write(OutputStream stream, ClusterState state, BackupLabel label, Key key) throws IOException {
        var cipher = new DataCipher(key.derived);
        var header = new BackupHeader(
                        LogFormat.written(state.settings()),
                        label,
                        key.rounds,
                        Bytes.of(key.salt),
                        Bytes.of(cipher.id()))
                .bytes();
        var output = new DataOutputStream(new BufferedOutputStream(stream));
        output.write(header);
        new StateParts(cipher, BackupHeader.headerDigest(header))
                .write(output, new SnapshotFile.Snapshot(state, NO_INDEX));
        output.flush();
    }

    /**
     * Reads a backup, rejecting an incomplete or modified file.
     *
     * @throws StoreException if the passphrase is wrong, or the file is damaged, not a backup or from a newer version;
     *     the message says which
     */
    public static Content read(Path file, Passphrase passphrase) throws IOException, StoreException {
        try (var input = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            var bytes = BackupHeader.read(input);
            var header = BackupHeader.parse(bytes);
            var cipher = new DataCipher(passphrase.key(header.salt().toArray(), header.rounds()));
            if (!Bytes.of(cipher.id()).equals(header.keyId())) {
                throw new StoreException("cannot decrypt the backup of cluster "
                        + header.label().cluster() + " taken at "
                        + header.label().takenAt() + ": the passphrase is wrong, or the file's header was modified");
            }
            var state = new StateParts(cipher, BackupHeader.headerDigest(bytes))
                    .read(input)
                    .state();
            return new Content(header.label(), state);
        } catch (EOFException truncated) {
            throw new StoreException("the backup is truncated; use another copy", truncated);
        } catch (DecodeException unreadable) {
            throw new StoreException("the backup cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }
}
