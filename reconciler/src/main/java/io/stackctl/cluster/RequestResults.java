package io.stackctl.cluster;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The executed requests that a client may still retry. Immutable, like {@link Table}. Entries expire oldest first, so
 * they are also indexed by revision, which avoids a full scan on expiry.
 */
public final class RequestResults {
    public static final RequestResults NONE = new RequestResults(Table.empty(), Table.empty());

    private final Table<RequestId, RequestResult> byRequest;
    private final Table<Revision, List<RequestId>> byRevision;

    private RequestResults(Table<RequestId, RequestResult> byRequest, Table<Revision, List<RequestId>> byRevision) {
        this.byRequest = byRequest;
        this.byRevision = byRevision;
    }

    public int size() {
        return byRequest.size();
    }

    public Optional<RequestResult> get(RequestId request) {
        return byRequest.get(request);
    }

    public boolean contains(RequestId request) {
        return byRequest.contains(request);
    }

    /** The request IDs, in ascending order. */
    public Stream<RequestId> keys() {
        return byRequest.keys();
    }

    /** The requests grouped by the revision that executed them, oldest first. */
    public Iterable<List<RequestId>> oldestFirst() {
        return byRevision;
    }

    /**
     * Returns a copy with the given requests, all executed at one revision. A request that is already present keeps
     * only the new result.
     */
    public RequestResults with(List<RequestId> requests, RequestResult result) {
        if (requests.isEmpty()) {
            return this;
        }
        var updated = byRequest;
        for (var request : requests) {
            updated = updated.with(request, result);
        }
        if (updated.size() < size() + requests.size()) {
            return withoutAll(requests).with(List.copyOf(new LinkedHashSet<>(requests)), result);
        }
        var atRevision = new ArrayList<>(byRevision.get(result.revision()).orElse(List.of()));
        atRevision.addAll(requests);
        return new RequestResults(updated, byRevision.with(result.revision(), List.copyOf(atRevision)));
    }

    private RequestResults withoutAll(List<RequestId> requests) {
        var remaining = this;
        for (var request : requests) {
            remaining = remaining.without(request);
        }
        return remaining;
    }

    /** Returns a copy without the requests executed up to and including the given revision. */
    public RequestResults after(Revision through) {
        var remaining = byRequest;
        var revisions = byRevision;
        for (var requests : byRevision) {
            var revision = byRequest.get(requests.getFirst()).orElseThrow().revision();
            if (revision.compareTo(through) > 0) {
                break;
            }
            for (var request : requests) {
                remaining = remaining.without(request);
            }
            revisions = revisions.without(revision);
        }
        return remaining.size() == size() ? this : new RequestResults(remaining, revisions);
    }

    private RequestResults without(RequestId request) {
        var result = byRequest.get(request);
        if (result.isEmpty()) {
            return this;
        }
        var revision = result.get().revision();
        var remaining = byRevision.get(revision).orElseThrow().stream()
                .filter(other -> !other.equals(request))
                .toList();
        return new RequestResults(
                byRequest.without(request),
                remaining.isEmpty() ? byRevision.without(revision) : byRevision.with(revision, remaining));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RequestResults that && byRequest.equals(that.byRequest);
    }

    @Override
    public int hashCode() {
        return byRequest.hashCode();
    }

    @Override
    public String toString() {
        return byRequest.toString();
    }
}
