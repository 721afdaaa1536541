package io.stackctl.corpus;

import io.stackctl.compose.Environment;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * One set of files with one environment, and Docker's results for it.
 *
 * @param id the name of the case, with {@code +env} for the run with variables
 * @param names the files as given with {@code -c}
 * @param config the output of {@code stack config}; empty if it refused the files
 * @param deploy the requests of {@code stack deploy}; empty if not recorded
 */
record CorpusCase(
        String id,
        List<String> names,
        CaseFiles files,
        Environment environment,
        boolean interpolate,
        Optional<String> config,
        Optional<Deploy> deploy) {

    /**
     * The result of a deploy.
     *
     * @param requests the request bodies that it sent; empty if it failed
     */
    record Deploy(Optional<JsonNode> requests) {}

    @Override
    public String toString() {
        return id;
    }
}
