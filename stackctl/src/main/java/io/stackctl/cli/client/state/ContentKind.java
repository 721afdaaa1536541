package io.stackctl.cli.client.state;

/** Distinguishes secrets from configs, which are stored the same way. */
public enum ContentKind {
    SECRET,
    CONFIG;

    public String noun() {
        return switch (this) {
            case SECRET -> "secret";
            case CONFIG -> "config";
        };
    }
}
