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
public final class Answers {
    public static final Answers NONE = new Answers(Table.empty(), Table.empty());

    private final Table<RequestId, Answered> byRequest;
    private final Table<Revision, List<RequestId>> byRevision;

    private Answers(Table<RequestId, Answered> byRequest, Table<Revision, List<RequestId>> byRevision) {
        this.byRequest = byRequest;
        this.byRevision = byRevision;
    }

    public int size() {
        return byRequest.size();
    }

    public Optional<Answered> get(RequestId request) {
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
    public Answers with(List<RequestId> requests, Answered result) {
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
        return new Answers(updated, byRevision.with(result.revision(), List.copyOf(atRevision)));
    }

    private Answers withoutAll(List<RequestId> requests) {
        var remaining = this;
        for (var request : requests) {
            remaining = remaining.without(request);
        }
        return remaining;
    }

    /** Returns a copy without the requests executed up to and including the given revision. */
    public Answers after(Revision through) {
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
        return remaining.size() == size() ? this : new Answers(remaining, revisions);
    }

    private Answers without(RequestId request) {
        var result = byRequest.get(request);
        if (result.isEmpty()) {
            return this;
        }
        var revision = result.get().revision();
        var remaining = byRevision.get(revision).orElseThrow().stream()
                .filter(other -> !other.equals(request))
                .toList();
        return new Answers(
                byRequest.without(request),
                remaining.isEmpty() ? byRevision.without(revision) : byRevision.with(revision, remaining));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Answers that && byRequest.equals(that.byRequest);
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
