package io.stackctl.node.trust;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Trust;
import io.stackctl.text.Sha256;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A join token in Docker's format, {@code SWMTKN-1-DIGEST-SECRET}, with both parts in base 36. The digest of the root
 * certificate authenticates the managers, and the secret authenticates the joining host.
 *
 * @param digest SHA-256 of the root's PEM, 50 characters
 * @param secret 16 random bytes, 25 characters
 */
public record JoinToken(String digest, String secret) {
    private static final String PREFIX = "SWMTKN-1-";
    private static final int DIGEST_LENGTH = 50;
    private static final int SECRET_LENGTH = 25;
    private static final int SECRET_BYTES = 16;
    private static final int RADIX = 36;
    private static final Pattern SYNTAX =
            Pattern.compile(PREFIX + "([0-9a-z]{" + DIGEST_LENGTH + "})-([0-9a-z]{" + SECRET_LENGTH + "})");

    /** Returns empty if the text is not a join token. */
    public static Optional<JoinToken> parse(String text) {
        var matcher = SYNTAX.matcher(text.strip());
        return matcher.matches() ? Optional.of(new JoinToken(matcher.group(1), matcher.group(2))) : Optional.empty();
    }

    /** Returns the cluster's join token for this role. */
    public static JoinToken of(Trust trust, Node.Role role) {
        var secret = new String(trust.secret(role).toArray(), StandardCharsets.US_ASCII);
        return new JoinToken(base36(sha256(trust.root()), DIGEST_LENGTH), secret);
    }

    /** Generates a random secret. */
    public static Bytes newSecret() {
        var bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return Bytes.of(base36(bytes, SECRET_LENGTH).getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the role that this token grants, if any. Compares in constant time. */
    public Optional<Node.Role> roleIn(Trust trust) {
        var presented = secret.getBytes(StandardCharsets.US_ASCII);
        boolean manager = MessageDigest.isEqual(presented, trust.managerSecret().toArray());
        boolean worker = MessageDigest.isEqual(presented, trust.workerSecret().toArray());
        boolean sameRoot = MessageDigest.isEqual(
                digest.getBytes(StandardCharsets.US_ASCII),
                base36(sha256(trust.root()), DIGEST_LENGTH).getBytes(StandardCharsets.US_ASCII));
        if (!sameRoot) {
            return Optional.empty();
        }
        return manager ? Optional.of(Node.Role.MANAGER) : worker ? Optional.of(Node.Role.WORKER) : Optional.empty();
    }

    /**
     * Checks that a root certificate matches the token's digest.
     *
     * @throws TrustException if it does not
     */
    public void checkRoot(String root) throws TrustException {
        if (!base36(sha256(root), DIGEST_LENGTH).equals(digest)) {
            var expected = "%064x".formatted(new BigInteger(digest, RADIX));
            throw new TrustException("remote CA does not match fingerprint. Expected: " + expected);
        }
    }

    /** Returns a root certificate's digest as Docker displays it. */
    public static String digestInHex(String root) {
        return "sha256:" + HexFormat.of().formatHex(sha256(root));
    }

    /** The full token, including its secret. */
    public String text() {
        return PREFIX + digest + "-" + secret;
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return PREFIX + digest + "-***";
    }

    private static String base36(byte[] bytes, int length) {
        var digits = new BigInteger(1, bytes).toString(RADIX);
        return "0".repeat(length - digits.length()) + digits;
    }

    private static byte[] sha256(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
