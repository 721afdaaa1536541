package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.engineapi.http.ApiPath;

/** Checks the object version that an update is based on, and rejects the update if the object has changed since. */
final class Versions {
    private Versions() {}

    /**
     * Parses the version parameter.
     *
     * @param kind the object type, for the error message
     */
    static long of(String kind, ApiPath path) throws ApiException {
        var text = path.parameter("version").orElse("");
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException invalid) {
            throw ApiException.invalid("invalid " + kind + " version '" + text + "': strconv.ParseUint: parsing \""
                    + text + "\": invalid syntax");
        }
    }

    static void check(long requested, long current) throws ApiException {
        if (requested != current) {
            throw outOfSequence();
        }
    }

    /** Clients match this message and then read the object again. */
    static ApiException outOfSequence() {
        return new ApiException(500, "rpc error: code = Unknown desc = update out of sequence");
    }
}
