package io.stackctl.node.trust;

import io.stackctl.cluster.Node;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PrivateKey;
import java.util.Optional;
import java.util.Set;

/**
 * Stores a node's certificate, key and trusted roots in an owner-only directory. The key and certificate share one
 * file, so that a crash cannot separate them.
 */
public final class CertificateFiles {
    private static final String NODE = "swarm-node.pem";
    private static final String ROOT = "swarm-root-ca.crt";

    private final Path directory;
    private final KeySeal seal;

    /** {@code seal} encrypts a manager's key. A worker's key is always stored unencrypted. */
    public CertificateFiles(Path directory, KeySeal seal) {
        this.directory = directory;
        this.seal = seal;
    }

    public CertificateFiles(Path directory) {
        this(directory, KeySeal.NONE);
    }

    /** Returns the role in the certificate, without needing the key; empty if there is no certificate. */
    public Optional<Node.Role> role() throws IOException, TrustException {
        var node = directory.resolve(NODE);
        if (!Files.exists(node)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    Subject.of(Pem.certificates(Files.readString(node)).getFirst())
                            .role());
        } catch (TrustException e) {
            throw new TrustException(directory + " is damaged: " + e.getMessage(), e);
        }
    }

    /**
     * Reads the stored credentials; empty if there are none.
     *
     * @throws IOException if the files cannot be read
     * @throws TrustException if their content is invalid
     */
    public Optional<NodeCredentials> read() throws IOException, TrustException {
        var node = directory.resolve(NODE);
        var root = directory.resolve(ROOT);
        if (!Files.exists(node) || !Files.exists(root)) {
            return Optional.empty();
        }
        try {
            var text = Files.readString(node);
            return Optional.of(NodeCredentials.of(NodeCertificate.of(key(text), text), Files.readString(root)));
        } catch (TrustException e) {
            throw new TrustException(directory + " is damaged: " + e.getMessage(), e);
        }
    }

    private PrivateKey key(String text) throws TrustException {
        var sealed = Pem.sealedKey(text);
        return sealed.isEmpty()
                ? Pem.key(text)
                : Pem.key(seal.open(sealed.get())
                        .orElseThrow(() -> new TrustException(
                                "the private key is encrypted with a data key that is not available")));
    }

    /**
     * Rewrites the key unless it is already stored as required: encrypted with the current data key, or unencrypted.
     */
    public synchronized void reseal() throws IOException, TrustException {
        var node = directory.resolve(NODE);
        if (!Files.exists(node)) {
            return;
        }
        var text = Files.readString(node);
        var sealed = Pem.sealedKey(text);
        var certificate = NodeCertificate.of(key(text), text);
        boolean shouldSeal = sealed(certificate).isPresent();
        if (sealed.isPresent() != shouldSeal || (shouldSeal && !seal.isCurrent(sealed.get()))) {
            write(certificate);
        }
    }

    private Optional<byte[]> sealed(NodeCertificate certificate) {
        return certificate.role() == Node.Role.MANAGER
                ? seal.seal(certificate.key().getEncoded())
                : Optional.empty();
    }

    /** Writes the certificate and roots, and syncs them to disk. */
    public void write(NodeCredentials credentials) throws IOException {
        writeRoots(credentials.roots());
        write(credentials.certificate());
    }

    synchronized void write(NodeCertificate certificate) throws IOException {
        var key = sealed(certificate).map(Pem::sealedKey).orElseGet(() -> Pem.key(certificate.key()));
        replace(directory.resolve(NODE), key + certificate.chainAsPem());
    }

    synchronized void writeRoots(String roots) throws IOException {
        replace(directory.resolve(ROOT), roots);
    }

    private void replace(Path file, String text) throws IOException {
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        var temporary = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        var options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try (var channel = FileChannel.open(temporary, options, ownerOnly)) {
            var bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        try (var channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
