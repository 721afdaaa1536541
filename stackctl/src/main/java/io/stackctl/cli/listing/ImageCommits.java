package io.stackctl.cli.listing;

import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Names a project's uploaded images by the commits that released them, because their tag is usually just {@code latest}. */
public record ImageCommits(Map<SpecKey, String> commits) {
    public static final ImageCommits NONE = new ImageCommits(Map.of());

    /** Whether any of the services has an image to name, which is worth a call for the stacks' revisions. */
    public static boolean appliesTo(List<ServiceState> services) {
        for (ServiceState service : services) {
            if (hasUploadedProjectImage(service.spec())) {
                return true;
            }
        }
        return false;
    }

    /** A revision names nothing if the one before it is gone, because its specs may then be of any earlier commit. */
    public static ImageCommits of(List<Stack> stacks) {
        var commits = new HashMap<SpecKey, String>();
        var seen = new HashSet<SpecKey>();
        for (Stack stack : stacks) {
            long previous = 0;
            for (StackRevision revision : stack.revisions()) {
                for (SpecKey key : revision.services().values()) {
                    if (seen.add(key) && revision.number() == previous + 1) {
                        revision.gitRevision().ifPresent(commit -> commits.put(key, commit));
                    }
                }
                previous = revision.number();
            }
        }
        return new ImageCommits(commits);
    }

    /** Returns a cell such as {@code shop-web (git 3f2a9c1d0b7e)}, or the image without its digest if it has no such name. */
    String cell(Task task, ServiceSpec spec) {
        String image = Cells.withoutDigestIfTagged(spec.container().image());
        String commit = commits.get(task.spec());
        if (commit == null || !hasUploadedProjectImage(spec)) {
            return image;
        }
        return StoredReference.withoutPrefix(image).replaceFirst(":latest$", "") + " (git "
                + RevisionRows.shortCommit(commit) + ")";
    }

    private static boolean hasUploadedProjectImage(ServiceSpec spec) {
        return ProjectLifecycle.applies(spec)
                && StoredReference.parse(spec.container().image()).isPresent();
    }
}
