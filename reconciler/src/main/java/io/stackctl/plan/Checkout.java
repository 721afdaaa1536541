package io.stackctl.plan;

import io.stackctl.cluster.SourceRepository;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The Git clone that a deploy comes from.
 *
 * @param remotes its remotes as {@code HOST/PATH}, or {@code /PATH} for a local one; empty if the repository is unknown.
 *     Anything else is dropped, so that no part of a URL that can hold a credential is ever stored
 * @param knownCommits those of the stack's deployed commits that the clone contains
 */
public record Checkout(List<String> remotes, List<String> knownCommits) {
    static final int MAX_REMOTES = 16;

    private static final Pattern REMOTE = Pattern.compile("[^@?#:\\p{Cntrl}]{1,300}");

    public static final Checkout NONE = new Checkout(List.of(), List.of());

    public Checkout {
        remotes = remotes.stream()
                .filter(REMOTE.asMatchPredicate())
                .distinct()
                .limit(MAX_REMOTES)
                .toList();
        knownCommits = List.copyOf(knownCommits);
    }

    /** Whether this is a clone or a fork of the repository. */
    boolean isOf(SourceRepository repository) {
        return repository.commit().filter(knownCommits::contains).isPresent() || isKnownAs(repository.remotes());
    }

    /** Whether the names are known to be those of this clone's repository. */
    public boolean isKnownAs(List<String> names) {
        return !remotesOtherThan(names).equals(remotes);
    }

    /** Whether they are known to be those of another. */
    public boolean isOtherThan(List<String> names) {
        return !remotes.isEmpty() && !names.isEmpty() && !isKnownAs(names);
    }

    /** The remotes that are no spelling of any of the names. */
    List<String> remotesOtherThan(List<String> names) {
        return remotes.stream()
                .filter(own -> names.stream().map(Remote::of).noneMatch(Remote.of(own)::mayBe))
                .toList();
    }

    /** @param path starts with a slash */
    private record Remote(String host, String path) {
        static Remote of(String name) {
            int slash = name.indexOf('/');
            return slash < 0 ? new Remote("", "/" + name) : new Remote(name.substring(0, slash), name.substring(slash));
        }

        /** Servers put a prefix before the path for only some protocols, as in {@code /scm/team/shop}. */
        boolean mayBe(Remote other) {
            return (path.endsWith(other.path) || other.path.endsWith(path))
                    && (mayStandFor(other.host) || other.mayStandFor(host));
        }

        /** Covers SSH aliases, such as {@code work} and {@code github.com-work}, and hosts such as {@code ssh.github.com}. */
        private boolean mayStandFor(String other) {
            return host.equals(other)
                    || !host.contains(".")
                    || host.startsWith(other + "-")
                    || host.equals("ssh." + other)
                    || host.equals("altssh." + other)
                    || host.equals("www." + other);
        }
    }
}
