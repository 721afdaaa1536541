package io.stackctl.cluster;

import java.util.Locale;
import java.util.Optional;

/**
 * A restic repository that the cluster uses for backups.
 *
 * @param id restic's ID of the repository
 * @param location the repository's location for display, without credentials
 * @param encryptedCredentials the location, the credentials and the passwords, encrypted with the cluster's key
 * @param defaultPolicy the backup policy of volumes that have none of their own, in the syntax of a service's backup
 *     label
 */
public record BackupRepository(
        String name,
        String id,
        String location,
        Bytes encryptedCredentials,
        Mode mode,
        Optional<String> defaultPolicy) {

    /** What the cluster may do with the repository. */
    public enum Mode {
        READ_WRITE,
        /** Old backups are not deleted. */
        APPEND_ONLY,
        READ_ONLY;

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public BackupRepository with(Mode other) {
        return new BackupRepository(name, id, location, encryptedCredentials, other, defaultPolicy);
    }

    public BackupRepository withDefaultPolicy(Optional<String> other) {
        return new BackupRepository(name, id, location, encryptedCredentials, mode, other);
    }
}
