package io.stackctl.node.backup.restic;

import io.stackctl.wire.proto.ResticAccess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;
import tools.jackson.databind.json.JsonMapper;

/** Creates an empty repository with a weak key. A key that restic creates costs every command half a second. */
public final class TestRepository {
    private static final String ID = "1".repeat(64);
    private static final String PASSWORD = " a pässphrase with \\ and $HOME";

    private TestRepository() {}

    public static ResticAccess create(Path directory) throws IOException, GeneralSecurityException {
        return create(directory, PASSWORD);
    }

    private static ResticAccess create(Path directory, String password) throws IOException, GeneralSecurityException {
        for (var name : List.of("data", "index", "keys", "locks", "snapshots")) {
            Files.createDirectories(directory.resolve(name));
        }
        addKey(directory, password);
        Files.write(
                directory.resolve("config"),
                seal(derive(PASSWORD), Map.of("version", 2, "id", ID, "chunker_polynomial", "3da3358b4dc173")));
        return ResticAccess.newBuilder()
                .setLocation(directory.toString())
                .setPassword(password)
                .build();
    }

    /** Also gives the nodes a weak key. */
    public static void createForCluster(Path directory, String passphrase)
            throws IOException, GeneralSecurityException {
        addKey(directory, new RepositorySetup(create(directory, passphrase), ResticLimits.DEFAULT).nodePassword(ID));
    }

    /** Changes one byte in the middle of the pack, and returns the pack's ID. */
    public static String damageLargestPack(Path directory) throws IOException {
        try (var files = Files.walk(directory.resolve("data"))) {
            var pack = files.filter(Files::isRegularFile)
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
            var bytes = Files.readAllBytes(pack);
            bytes[bytes.length / 2] ^= 1;
            Files.delete(pack);
            Files.write(pack, bytes);
            return String.valueOf(pack.getFileName());
        }
    }

    private static void addKey(Path directory, String password) throws IOException, GeneralSecurityException {
        var key = derive(PASSWORD);
        var master = Map.of(
                "encrypt",
                Arrays.copyOf(key, 32),
                "mac",
                Map.of("k", Arrays.copyOfRange(key, 32, 48), "r", Arrays.copyOfRange(key, 48, 64)));
        var file = JsonMapper.shared()
                .writeValueAsBytes(Map.of(
                        "kdf",
                        "scrypt",
                        "N",
                        128,
                        "r",
                        1,
                        "p",
                        1,
                        "salt",
                        new byte[64],
                        "data",
                        seal(derive(password), master)));
        Files.write(
                directory
                        .resolve("keys")
                        .resolve(HexFormat.of()
                                .formatHex(MessageDigest.getInstance("SHA-256").digest(file))),
                file);
    }

    private static byte[] derive(String password) {
        return SCrypt.generate(password.getBytes(StandardCharsets.UTF_8), new byte[64], 128, 1, 1, 64);
    }

    private static byte[] seal(byte[] key, Object json) throws GeneralSecurityException {
        var nonce = new byte[16];
        new SecureRandom().nextBytes(nonce);
        var cipher = Cipher.getInstance("AES/CTR/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, 0, 32, "AES"), new IvParameterSpec(nonce));
        var text = cipher.doFinal(JsonMapper.shared().writeValueAsBytes(json));
        var macKey = Arrays.copyOfRange(key, 48, 80);
        System.arraycopy(key, 32, macKey, 16, 16);
        var mac = new Poly1305(AESEngine.newInstance());
        mac.init(new ParametersWithIV(new KeyParameter(macKey), nonce));
        mac.update(text, 0, text.length);
        var sealed = ByteBuffer.allocate(text.length + 32).put(nonce).put(text).array();
        mac.doFinal(sealed, text.length + 16);
        return sealed;
    }
}
