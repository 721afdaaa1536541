package io.stackctl.plan;

import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import java.util.Comparator;

/**
 * The object that a plan step concerns.
 *
 * @param name its name in the cluster, such as {@code demo_web}
 * @param id the ID of an existing service or network; empty for an object that is yet to be created, and for secrets
 *     and configs, whose versions each have their own ID
 */
public record Subject(ObjectKind kind, String name, String id) implements Comparable<Subject> {
    private static final Comparator<Subject> ORDER =
            Comparator.comparing(Subject::kind).thenComparing(Subject::name);

    public Subject(ObjectKind kind, String name) {
        this(kind, name, "");
    }

    static Subject of(Service live) {
        return new Subject(ObjectKind.SERVICE, live.name(), live.id().value());
    }

    static Subject of(Network live) {
        return new Subject(ObjectKind.NETWORK, live.name(), live.id().value());
    }

    /** Kind and name identify the object. The ID is only informational. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Subject that && kind == that.kind && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return 31 * kind.text().hashCode() + name.hashCode();
    }

    @Override
    public int compareTo(Subject other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return kind.text() + " " + name;
    }
}
