package io.stackctl.node.docker;

import io.stackctl.wire.LoginSource;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The credentials for one registry.
 *
 * @param encoded base64url-encoded JSON, as the engine expects it
 */
public record RegistryLogin(String encoded) {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9_-]+={0,2}");
    private static final Pattern SOURCE = Pattern.compile("[A-Za-z0-9._-]{1,80}");

    public RegistryLogin {
        if (encoded.length() > RegistryLimits.MAX_CREDENTIALS_LENGTH
                || !BASE64.matcher(encoded).matches()) {
            throw new IllegalArgumentException("registry credentials must be base64url-encoded and at most "
                    + RegistryLimits.MAX_CREDENTIALS_LENGTH + " characters long");
        }
    }

    /** Returns where the CLI found the credentials, as a {@link LoginSource}. Other clients do not report that. */
    public Optional<String> source() {
        return field(LoginSource.FIELD).filter(SOURCE.asMatchPredicate());
    }

    /** Returns a text field of the JSON, such as {@code username}, unless it is missing or empty. */
    public Optional<String> field(String name) {
        return fields().map(fields -> fields.path(name))
                .filter(JsonNode::isString)
                .map(JsonNode::asString)
                .filter(value -> !value.isEmpty());
    }

    /** Whether both are the same credentials, wherever they were found. */
    public boolean isSameAs(RegistryLogin other) {
        var own = fields().map(fields -> fields.without(LoginSource.FIELD));
        return equals(other)
                || (own.isPresent() && own.equals(other.fields().map(fields -> fields.without(LoginSource.FIELD))));
    }

    private Optional<ObjectNode> fields() {
        try {
            return JsonMapper.shared().readTree(Base64.getUrlDecoder().decode(encoded)) instanceof ObjectNode fields
                    ? Optional.of(fields)
                    : Optional.empty();
        } catch (IllegalArgumentException | JacksonException _) {
            // The exception could quote the password. The engine reports malformed credentials.
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "RegistryLogin[***]";
    }
}
