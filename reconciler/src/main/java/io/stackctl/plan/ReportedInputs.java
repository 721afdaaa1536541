package io.stackctl.plan;

import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.DeployRecord;
import io.stackctl.spec.Immutable;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a client read for a deploy. Both maps use the short names of services.
 *
 * @param supplied the files that were read, and the variables that had a value
 * @param missing the variables that the files use but that were empty or unset, and the optional files that were absent
 * @param existingFiles the files that earlier deploys read and that still exist, so had no generated name
 * @param overrideLooksNew whether the live services were evidently deployed without the override file that was found;
 *     this decides for services that have no record
 * @param trackedFiles the env files that Git tracks
 * @param overridePorts for a new stack, the ports that only the override file that was found publishes on all addresses
 * @param source the files to remember, without remotes and services
 */
public record ReportedInputs(
        SortedMap<String, List<DeployInput>> supplied,
        SortedMap<String, List<DeployInput>> missing,
        List<String> existingFiles,
        boolean overrideLooksNew,
        List<String> trackedFiles,
        AbsentVariables absent,
        List<String> overridePorts,
        Optional<DeployRecord.Source> source) {
    /**
     * What is known about the missing variables.
     *
     * @param defaulted those that have a default wherever they are used
     * @param undefined those that are unset, and are used without a default
     * @param emptied those that the shell sets to the empty string
     */
    public record AbsentVariables(List<String> defaulted, List<String> undefined, List<String> emptied) {
        public static final AbsentVariables NONE = new AbsentVariables(List.of(), List.of(), List.of());

        public AbsentVariables {
            defaulted = List.copyOf(defaulted);
            undefined = List.copyOf(undefined);
            emptied = List.copyOf(emptied);
        }
    }

    /** The report of a client that reports nothing. It meets no hazard about inputs, and changes no record. */
    public static final ReportedInputs NONE = new ReportedInputs(
            Immutable.emptyMap(),
            Immutable.emptyMap(),
            List.of(),
            false,
            List.of(),
            AbsentVariables.NONE,
            List.of(),
            Optional.empty());

    public ReportedInputs {
        supplied = Immutable.sorted(supplied);
        missing = Immutable.sorted(missing);
        existingFiles = List.copyOf(existingFiles);
        trackedFiles = List.copyOf(trackedFiles);
        overridePorts = List.copyOf(overridePorts);
    }

    boolean covers(String service) {
        return supplied.containsKey(service);
    }
}
