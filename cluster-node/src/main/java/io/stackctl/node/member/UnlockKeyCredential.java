package io.stackctl.node.member;

import io.stackctl.cluster.Node;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.store.UnlockKey;
import io.stackctl.node.trust.TrustException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the unlock key that a supervisor provides to the daemon, for example with systemd's LoadCredentialEncrypted.
 */
final class UnlockKeyCredential {
    /** Maximum number of bytes read from an unlock key file. */
    private static final int MAX_KEY_FILE_BYTES = 4096;

    private static final Logger LOG = LoggerFactory.getLogger(UnlockKeyCredential.class);
    private static final String NAME = "stackctl-unlock-key";

    private UnlockKeyCredential() {}

    /**
     * Tries to unlock the node's data, and returns false if it stays locked because the key is missing or wrong. Only
     * managers can be locked: a node that was demoted to worker has no encrypted data left.
     */
    static boolean tryUnlock(NodeConfig config, DataKeys keys) throws StoreException {
        if (!keys.locked()) {
            return true;
        }
        try {
            var role = Membership.certificates(config, keys).role();
            if (role.equals(Optional.of(Node.Role.WORKER))) {
                return true;
            }
        } catch (IOException | TrustException e) {
            throw new StoreException("cannot read the certificate of this node: " + e.getMessage(), e);
        }
        var key = unlockKey(config.credentials());
        boolean unlocked = key.isPresent() && keys.unlock(key.get());
        if (key.isPresent() && !unlocked) {
            LOG.warn(
                    "the unlock key in {} does not match the key that this manager was locked with",
                    config.credentials().get());
        }
        return unlocked;
    }

    /** Returns empty if there is no key file. Also returns empty, and logs the reason, if the file is unusable. */
    static Optional<UnlockKey> unlockKey(Optional<Path> directory) {
        var file = directory.map(path -> path.resolve(NAME)).filter(Files::exists);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try (var in = Files.newInputStream(file.get())) {
            var text = new String(in.readNBytes(MAX_KEY_FILE_BYTES), StandardCharsets.UTF_8);
            var key = UnlockKey.parse(text);
            if (key.isEmpty()) {
                LOG.warn("{} does not contain an unlock key; an unlock key starts with SWMKEY-1-", file.get());
            }
            return key;
        } catch (IOException failure) {
            LOG.warn("cannot read {}: {}", file.get(), failure.getMessage());
            return Optional.empty();
        }
    }
}
