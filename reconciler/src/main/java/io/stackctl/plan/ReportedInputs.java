package io.stackctl.plan;

import io.stackctl.cluster.DeployInput;
import io.stackctl.spec.Immutable;
import java.util.List;
import java.util.SortedMap;

/**
 * What a client read for a deploy. Both maps use the short names of services.
 *
 * @param supplied the files that were read, and the variables that had a value
 * @param missing the variables that the files use but that were empty or unset, and the optional files that were absent
 * @param existingFiles the files that earlier deploys read and that still exist, so were not renamed
 * @param overrideLooksNew whether the live services were evidently deployed without the override file that was found;
 *     this decides for services that have no record
 */
public record ReportedInputs(
        SortedMap<String, List<DeployInput>> supplied,
        SortedMap<String, List<DeployInput>> missing,
        List<String> existingFiles,
        boolean overrideLooksNew) {
    /** The report of a client that reports nothing. It meets no hazard about inputs, and changes no record. */
    public static final ReportedInputs NONE =
            new ReportedInputs(Immutable.emptyMap(), Immutable.emptyMap(), List.of(), false);

    public ReportedInputs {
        supplied = Immutable.sorted(supplied);
        missing = Immutable.sorted(missing);
        existingFiles = List.copyOf(existingFiles);
    }

    boolean covers(String service) {
        return supplied.containsKey(service);
    }
}
