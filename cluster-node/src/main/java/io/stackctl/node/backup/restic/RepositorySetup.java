package io.stackctl.node.backup.restic;

import io.stackctl.wire.proto.ResticAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Opens or initializes a repository, and adds a separate restic key for the nodes. Nodes must not learn the
 * repository's passphrase, because it also encrypts the cluster state.
 */
record RepositorySetup(ResticAccess ownerAccess, ResticLimits limits) {
    /** The PBKDF2 iteration count. It is part of the stored format: changing it changes the nodes' password. */
    private static final int PBKDF2_ITERATIONS = 600_000;

    private static final int KEY_BITS = 256;

    private static final Pattern CURRENT_KEY = Pattern.compile("(?m)^ *\\*([0-9a-f]{8,64}) ");

    Restic.PreparedRepository run(boolean readOnly) throws IOException, InterruptedException {
        boolean created = false;
        String id;
        try {
            id = id();
        } catch (ResticFailure failure) {
            if (readOnly || failure.reason() != ResticFailure.Reason.ABSENT) {
                throw failure;
            }
            new ResticProcess(ownerAccess, limits.transfer()).run("init");
            created = true;
            id = id();
        }
        var nodeAccess = ownerAccess.toBuilder()
                .setPassword(nodePassword(id))
                .clearKeyId()
                .build();
        var key = created ? Optional.<String>empty() : key(nodeAccess, readOnly);
        if (key.isEmpty() && !readOnly) {
            var process = new ResticProcess(ownerAccess, limits.transfer()).withInput(nodeAccess.getPassword());
            process.requireSuccess(new Restic(ownerAccess, limits)
                    .runWithLock(
                            process,
                            List.of(
                                    "key",
                                    "add",
                                    "--user=stackctl",
                                    "--host=nodes",
                                    "--new-password-file=/dev/stdin")));
            key = key(nodeAccess, false);
        }
        var keyId = key.orElseThrow(
                () -> new IOException(
                        "repository " + AccessRules.withoutCredentials(ownerAccess.getLocation())
                                + " has no key for stackctl's nodes; use the passphrase with which a cluster added it, or add it once with write access"));
        return new Restic.PreparedRepository(
                id, nodeAccess.toBuilder().setKeyId(keyId).build(), created);
    }

    private String id() throws IOException, InterruptedException {
        return new Restic(ownerAccess, limits).repositoryId();
    }

    /** The ID of the password's key, or an empty string if it is unknown. Empty if the password has no key. */
    private Optional<String> key(ResticAccess access, boolean readOnly) throws IOException, InterruptedException {
        try {
            if (readOnly && !Restic.isAtLeast(0, 17)) {
                // Older versions may write a lock to list the keys. The ID only speeds up opening the repository.
                var _ = new Restic(access, limits).repositoryId();
                return Optional.of("");
            }
            return Optional.of(Restic.find(
                    CURRENT_KEY, new ResticProcess(access, limits.query()).run("key", "list", "--no-lock")));
        } catch (ResticFailure failure) {
            if (failure.reason() != ResticFailure.Reason.PASSWORD) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    String nodePassword(String repository) {
        var spec = new PBEKeySpec(
                ownerAccess.getPassword().toCharArray(),
                repository.getBytes(StandardCharsets.US_ASCII),
                PBKDF2_ITERATIONS,
                KEY_BITS);
        try {
            return HexFormat.of()
                    .formatHex(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                            .generateSecret(spec)
                            .getEncoded());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("PBKDF2 is not available", impossible);
        } finally {
            spec.clearPassword();
        }
    }
}
