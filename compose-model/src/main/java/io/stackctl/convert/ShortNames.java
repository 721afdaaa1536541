package io.stackctl.convert;

import tools.jackson.databind.node.ObjectNode;

/** Derives compose file keys from cluster names by removing the stack prefix. */
record ShortNames(String stack) {
    /** Returns the key for a name, replacing characters that keys cannot contain, such as template syntax. */
    String of(String name) {
        var prefix = stack + "_";
        boolean prefixed = name.startsWith(prefix) && name.length() > prefix.length();
        return (prefixed ? name.substring(prefix.length()) : name).replaceAll("[^a-zA-Z0-9._-]+", "_");
    }

    /** Writes {@code name} if the key alone would produce a different cluster name. */
    void putName(ObjectNode body, String name) {
        if (!(stack + "_" + of(name)).equals(name)) {
            body.put("name", name);
        }
    }
}
