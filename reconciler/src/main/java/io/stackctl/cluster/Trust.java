package io.stackctl.cluster;

import io.stackctl.cluster.copy.TrustCopy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's trust configuration: its certificate authority (CA) and the secrets of the join tokens.
 *
 * @param root the root certificate as PEM; every node trusts it, and join tokens contain its digest
 * @param rootKey the root's private key as PKCS #8; empty if an external CA signs certificates
 * @param certificateLife the validity period of node certificates; at least one hour
 * @param workerSecret the secret required to join as a worker, encoded as in the token
 * @param managerSecret the secret required to join as a manager
 * @param externals the external CAs, which are tried before the root key is used
 * @param unlockKey the key that a manager needs to read its data after a restart, encrypted like a secret; empty if
 *     each manager stores its key next to its data
 * @param clients the valid client certificates; any other client certificate is rejected
 * @param federation which OIDC tokens can be exchanged for a client certificate
 */
public record Trust(
        String root,
        Optional<Bytes> rootKey,
        Duration certificateLife,
        Bytes workerSecret,
        Bytes managerSecret,
        Optional<Rotation> rotation,
        List<External> externals,
        Optional<Bytes> unlockKey,
        List<Client> clients,
        Federation federation) {
    /** The default validity period of node certificates, the same as Docker's. */
    public static final Duration CERTIFICATE_LIFE = Duration.ofDays(90);

    public static final Duration CERTIFICATE_LIFE_LEAST = Duration.ofHours(1);

    public Trust {
        externals = List.copyOf(externals);
        clients = List.copyOf(clients);
    }

    /** Creates a configuration that accepts no OIDC tokens. */
    public Trust(
            String root,
            Optional<Bytes> rootKey,
            Duration certificateLife,
            Bytes workerSecret,
            Bytes managerSecret,
            Optional<Rotation> rotation,
            List<External> externals,
            Optional<Bytes> unlockKey,
            List<Client> clients) {
        this(
                root,
                rootKey,
                certificateLife,
                workerSecret,
                managerSecret,
                rotation,
                externals,
                unlockKey,
                clients,
                Federation.NONE);
    }

    /**
     * A client certificate, which the CLI uses to connect to managers over the network.
     *
     * @param name a display name, not necessarily unique
     * @param root the hex digest of the root certificate that it chains to; it becomes invalid when that root is
     *     replaced
     */
    public record Client(ClientId id, String name, Instant issuedAt, Instant expires, String root, Grant grant) {
        /** An admin's certificate. */
        public Client(ClientId id, String name, Instant issuedAt, Instant expires, String root) {
            this(id, name, issuedAt, expires, root, Grant.ADMIN);
        }

        public Client withGrant(Grant other) {
            return new Client(id, name, issuedAt, expires, root, other);
        }
    }

    /** An external CA that uses the CFSSL protocol. {@code root} is the root certificate that it signs for, as PEM. */
    public record External(String url, String root) {}

    /**
     * A root certificate rotation in progress. Until every node has a certificate from the new root, nodes keep
     * trusting the old root, which cross-signs the new root.
     *
     * @param root the new root certificate as PEM
     * @param crossSigned a certificate for the new root's key, signed by the old root, as PEM
     * @param renewed the nodes that trust the new root and have a certificate from it, sorted
     */
    public record Rotation(
            String root, Optional<Bytes> rootKey, String crossSigned, Instant startedAt, List<NodeId> renewed) {
        public Rotation {
            renewed = renewed.stream().sorted().distinct().toList();
        }

        public Rotation withRenewed(List<NodeId> nodes) {
            return new Rotation(root, rootKey, crossSigned, startedAt, nodes);
        }
    }

    /** The root certificate that currently issues certificates. */
    public String issuingRoot() {
        return rotation.map(Rotation::root).orElse(root);
    }

    /** The root certificates that nodes trust: the current root and, during a rotation, the new root. */
    public String trustedRoots() {
        return root + rotation.map(Rotation::root).orElse("");
    }

    /** The secret required to join with the given role. */
    public Bytes secret(Node.Role role) {
        return switch (role) {
            case WORKER -> workerSecret;
            case MANAGER -> managerSecret;
        };
    }

    public Trust withSecret(Node.Role role, Bytes secret) {
        return switch (role) {
            case WORKER -> TrustCopy.of(this).workerSecret(secret).build();
            case MANAGER -> TrustCopy.of(this).managerSecret(secret).build();
        };
    }

    public Trust withCertificateLife(Duration validity) {
        return TrustCopy.of(this).certificateLife(validity).build();
    }

    public Trust withExternals(List<External> others) {
        return TrustCopy.of(this).externals(others).build();
    }

    public Trust withUnlockKey(Optional<Bytes> key) {
        return TrustCopy.of(this).unlockKey(key).build();
    }

    /** Returns empty if the certificate was revoked or belongs to another cluster. */
    public Optional<Client> client(ClientId id) {
        return clients.stream().filter(client -> client.id.equals(id)).findFirst();
    }

    public Trust withClients(List<Client> others) {
        return TrustCopy.of(this).clients(others).build();
    }

    public Trust with(Federation other) {
        return TrustCopy.of(this).federation(other).build();
    }

    /** Sets or clears the rotation in progress. */
    public Trust with(Optional<Rotation> next) {
        return TrustCopy.of(this).rotation(next).build();
    }

    /**
     * Completes a rotation. The join tokens contain the root's digest, so they also get new secrets. Client
     * certificates issued by the old root are dropped.
     *
     * @param digest the hex digest of the new root
     */
    public Trust rotated(Rotation completed, String digest, Bytes newWorkerSecret, Bytes newManagerSecret) {
        return new Trust(
                completed.root,
                completed.rootKey,
                certificateLife,
                newWorkerSecret,
                newManagerSecret,
                Optional.empty(),
                externals.stream()
                        .filter(external -> external.root.equals(completed.root))
                        .toList(),
                unlockKey,
                clients.stream().filter(client -> client.root.equals(digest)).toList(),
                federation);
    }
}
