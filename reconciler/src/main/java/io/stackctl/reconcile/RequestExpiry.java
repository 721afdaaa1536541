package io.stackctl.reconcile;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.RequestResults;
import io.stackctl.cluster.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Expires request results by age and by count. They are removed in batches, one change per batch, so that not every
 * write has to remove one.
 */
final class RequestExpiry {
    private RequestExpiry() {}

    /** When the oldest results expire: immediately if there are too many, and empty if there are none. */
    static Optional<Instant> nextExpiry(RequestResults results) {
        if (results.size() > Limits.REQUESTS + Limits.REQUESTS_AT_ONCE) {
            return Optional.of(Instant.MIN);
        }
        for (var oldest : results.oldestFirst()) {
            return Optional.of(
                    resultOf(results, oldest).at().plus(Limits.REQUEST_AGE).plus(Limits.REQUEST_AGE_SLACK));
        }
        return Optional.empty();
    }

    /** The newest revision whose results expire now, along with all earlier results. Empty if none are due. */
    static Optional<Revision> expiredThrough(RequestResults results, Instant now) {
        if (nextExpiry(results).filter(when -> !now.isBefore(when)).isEmpty()) {
            return Optional.empty();
        }
        var through = Optional.<Revision>empty();
        int remaining = results.size();
        for (var oldest : results.oldestFirst()) {
            var result = resultOf(results, oldest);
            boolean old = !now.isBefore(result.at().plus(Limits.REQUEST_AGE));
            if (!old && remaining <= Limits.REQUESTS) {
                break;
            }
            through = Optional.of(result.revision());
            remaining -= oldest.size();
        }
        return through;
    }

    private static RequestResult resultOf(RequestResults results, List<RequestId> requests) {
        return results.get(requests.getFirst()).orElseThrow();
    }
}
