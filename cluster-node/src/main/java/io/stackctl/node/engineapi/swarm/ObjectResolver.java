package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Matches;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Resolves a name or ID to exactly one object, or fails with Docker's message. */
final class ObjectResolver {
    private ObjectResolver() {}

    /**
     * Finds the object.
     *
     * @param kind the object type, for the error message if there are no matches or several
     */
    static <T> T resolve(
            String kind,
            String nameOrId,
            Supplier<Stream<T>> candidates,
            Function<T, String> id,
            Function<T, String> name)
            throws ApiException {
        var found = Matches.of(nameOrId, candidates, id, name);
        if (found.isEmpty()) {
            throw ApiException.notFound(kind, nameOrId);
        }
        if (found.size() > 1) {
            throw ApiException.invalid(kind + " " + nameOrId + " is ambiguous (" + found.size() + " matches found)");
        }
        return found.getFirst();
    }
}
