package io.stackctl.cli.registry;

import io.stackctl.template.Json;
import io.stackctl.template.Value;
import io.stackctl.wire.LoginSource;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;

/**
 * Registry credentials: a username with a password or a token.
 *
 * @param identityToken empty if there is a password; the other unused fields are empty too
 */
record RegistryAuth(String user, String password, String identityToken, String registryToken) {
    boolean isEmpty() {
        return password.isEmpty() && identityToken.isEmpty() && registryToken.isEmpty();
    }

    /**
     * Encodes the credentials for Docker Engine, as JSON in base64url. {@code server} is Docker's name for the
     * registry, and {@code source} is a {@link LoginSource}.
     */
    String encoded(String server, String source) {
        var fields = new LinkedHashMap<String, Value>();
        put(fields, "username", user);
        put(fields, "password", password);
        put(fields, "identitytoken", identityToken);
        put(fields, "registrytoken", registryToken);
        put(fields, "serveraddress", server);
        put(fields, LoginSource.FIELD, source);
        byte[] json = Json.compact(new Value.Struct(fields)).getBytes(StandardCharsets.UTF_8);
        return Base64.getUrlEncoder().encodeToString(json);
    }

    private static void put(LinkedHashMap<String, Value> fields, String name, String value) {
        if (!value.isEmpty()) {
            fields.put(name, Value.of(value));
        }
    }

    @Override
    public String toString() {
        return "RegistryLogin[***]";
    }
}
