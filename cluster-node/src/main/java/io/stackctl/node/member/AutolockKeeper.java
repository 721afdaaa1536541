package io.stackctl.node.member;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.node.control.request.UnlockKeys;
import io.stackctl.node.member.identity.MemberLimits;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.RaftStore;
import io.stackctl.node.store.UnlockKey;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.node.trust.KeySeal;
import io.stackctl.node.trust.TrustException;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Each step is durable before the next begins: create a data key that is encrypted with the unlock key, re-encrypt the
 * certificate's private key with it, take snapshots to replace the data that is encrypted with older keys, and delete
 * the older keys. The remaining steps are derived from the disk, so the daemon can be killed at any point.
 */
/** Applies the cluster's autolock setting to a manager's disk, and rotates its data keys. */
final class AutolockKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AutolockKeeper.class);
    private static final byte[] CONTEXT = "stackctl certificate key".getBytes(StandardCharsets.US_ASCII);

    /** The store operations that key rotation needs. */
    interface Store {
        /** Waits until this manager's state is up to date. Returns false if that cannot be confirmed. */
        boolean awaitFresh() throws InterruptedException;

        /** Takes one of several steps to replace the data encrypted with older keys. */
        void retireOlderKeys() throws IOException, InterruptedException;
    }

    private final DataKeys keys;
    private final CertificateFiles certificates;
    private final ControlPlane manager;
    private final Store store;
    private final Runnable onLocked;
    private final Thread thread;
    private Optional<Bytes> lastEncryptedUnlockKey = Optional.empty();
    private Optional<UnlockKey> desiredKey = Optional.empty();
    private boolean applied;

    /**
     * {@code onLocked} runs when autolock first takes effect, so that the certificate's private key, which was stored
     * unencrypted until then, can be replaced.
     */
    AutolockKeeper(DataKeys keys, CertificateFiles certificates, ControlPlane manager, Store store, Runnable onLocked) {
        this.keys = keys;
        this.certificates = certificates;
        this.manager = manager;
        this.store = store;
        this.onLocked = onLocked;
        this.thread = Thread.ofVirtual().name("autolock").unstarted(this::run);
    }

    /** Encrypts the certificate's key with the Raft log's keys while autolock is on. */
    static KeySeal seal(DataKeys keys) {
        return new KeySeal() {
            @Override
            public Optional<byte[]> seal(byte[] key) {
                return keys.unlockKey().map(_ -> keys.seal(CONTEXT, key));
            }

            @Override
            public Optional<byte[]> open(byte[] sealed) {
                return keys.open(CONTEXT, sealed);
            }

            @Override
            public boolean isCurrent(byte[] sealed) {
                return keys.isCurrent(sealed);
            }
        };
    }

    static Store adapt(RaftStore store) {
        return new Store() {
            @Override
            public boolean awaitFresh() throws InterruptedException {
                var quorum = store.quorum();
                return quorum.isPresent() && quorum.get().awaitFresh(MemberLimits.FRESH_STATE_TIMEOUT);
            }

            @Override
            public void retireOlderKeys() throws IOException, InterruptedException {
                store.retireOlderKeys();
            }
        };
    }

    void start() {
        manager.unlockKeys().attach(this::applyCurrent);
        thread.start();
    }

    /** A starting manager replays old entries, whose autolock settings must not be applied. */
    private void applyCurrent() throws InterruptedException {
        if (store.awaitFresh()) {
            synchronized (this) {
                apply(manager.state());
            }
        }
    }

    private void run() {
        try {
            var last = Revision.ZERO;
            Deadline nextAttempt = Deadline.expired();
            while (true) {
                var state = manager.awaitStateAfter(
                        last,
                        keys.hasOlderKeys()
                                ? MemberLimits.KEY_CLEANUP_INTERVAL
                                : MemberLimits.CONNECTION_CHECK_INTERVAL);
                last = state.revision();
                if (!isApplied(state)) {
                    applyCurrent();
                }
                if (keys.hasOlderKeys() && nextAttempt.hasExpired()) {
                    nextAttempt = Deadline.after(MemberLimits.KEY_CLEANUP_INTERVAL);
                    retireOlderKeys();
                }
            }
        } catch (InterruptedException _) {
            // The manager is stopping.
        }
    }

    private synchronized boolean isApplied(ClusterState state) {
        return applied && desiredKey(state).equals(keys.unlockKey());
    }

    private Optional<UnlockKey> desiredKey(ClusterState state) {
        var sealed = state.trust().flatMap(trust -> trust.unlockKey());
        if (!sealed.equals(lastEncryptedUnlockKey)) {
            desiredKey = UnlockKeys.of(state);
            lastEncryptedUnlockKey = sealed;
        }
        return desiredKey;
    }

    /**
     * Applies the autolock setting of this state, which must be up to date. The change is on disk when this returns.
     */
    synchronized void apply(ClusterState state) {
        if (state.trust().isEmpty()) {
            return;
        }
        var next = desiredKey(state);
        try {
            boolean newlyLocked = keys.unlockKey().isEmpty() && next.isPresent();
            if (!next.equals(keys.unlockKey())) {
                applied = false;
                keys.setUnlockKey(next);
                LOG.info("this manager's data is {}", next.isPresent() ? "locked" : "no longer locked");
            }
            certificates.reseal();
            applied = true;
            if (newlyLocked) {
                onLocked.run();
            }
        } catch (IOException | TrustException failure) {
            LOG.warn("cannot apply the autolock setting to this manager's data: {}", failure.getMessage());
        }
    }

    private void retireOlderKeys() throws InterruptedException {
        try {
            if (isCertificateKeyReencrypted()) {
                store.retireOlderKeys();
            }
        } catch (IOException failure) {
            LOG.warn("cannot delete this manager's old data keys: {}", failure.getMessage());
        }
    }

    /** Whether the certificate's key is encrypted with the newest data key. Older keys must be kept until then. */
    private synchronized boolean isCertificateKeyReencrypted() {
        return applied;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
