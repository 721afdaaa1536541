package io.stackctl.spec;

import java.util.Optional;

/**
 * Identifies the content of a secret or config without revealing it. For configs, it is the SHA-256 in lower-case hex.
 * For secrets, it is an HMAC-SHA256 with a cluster key, so that it cannot be used to guess the value. The version of a
 * template is prefixed with the driver name and a colon, because the same text then produces different files and tasks
 * must be replaced.
 */
public record ContentVersion(String value) implements Comparable<ContentVersion> {
    /** The only templating driver: Go templates. */
    public static final String GOLANG = "golang";

    public ContentVersion {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("a content version must not be empty");
        }
    }

    /** Returns the version of the same content used as a template, or this version if there is no driver. */
    public ContentVersion templated(Optional<String> driver) {
        return driver.map(name -> new ContentVersion(name + ":" + value)).orElse(this);
    }

    /** The driver, if the content is a template. */
    public Optional<String> templating() {
        int end = value.indexOf(':');
        return end < 0 ? Optional.empty() : Optional.of(value.substring(0, end));
    }

    @Override
    public int compareTo(ContentVersion other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
