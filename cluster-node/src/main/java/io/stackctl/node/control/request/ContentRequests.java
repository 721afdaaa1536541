package io.stackctl.node.control.request;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.plan.ContentPlans;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.rules.TemplateRules;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.ServiceSpec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Requests that create and remove standalone secrets and configs. Rules and messages follow Docker. */
public final class ContentRequests {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9]+(?:[a-zA-Z0-9-_.]*[a-zA-Z0-9])?");
    private static final int MAX_NAME_LENGTH = 64;

    private ContentRequests() {}

    /**
     * Creates a secret or config. Returns its ID, or empty for a retry of a completed request.
     *
     * @param archive the version of the content, if it has been verified as an archive of project files
     */
    public record Create(
            RequestId id,
            ObjectKind kind,
            String name,
            SortedMap<String, String> labels,
            Bytes content,
            Optional<String> templating,
            Optional<ContentVersion> archive)
            implements Request<Optional<String>> {

        @Override
        public String reason() {
            return "create " + kind.text() + " " + name;
        }

        @Override
        public Planned<Optional<String>> plan(ClusterState state, Context context) {
            var problem = problem();
            if (problem.isPresent()) {
                return new Planned.Refused<>(problem.get());
            }
            var bytes = content.toArray();
            ContentVersion version;
            Bytes stored;
            if (kind == ObjectKind.SECRET) {
                var vault = new ContentVault(state.settings().contentKey().orElseThrow());
                version = vault.secretVersion(name, bytes);
                stored = vault.seal(name, bytes);
            } else {
                version = ContentVault.configVersion(bytes);
                stored = content;
            }
            var outcome = ContentPlans.create(
                    state,
                    kind,
                    name,
                    labels,
                    archive.orElse(version.templated(templating)),
                    stored,
                    new PlanContext(context.now(), context.ids(), "", "", Optional.empty()));
            return switch (outcome) {
                case ContentPlans.Outcome.Refused(var refusal) ->
                    new Planned.Refused<>(PlanRefusals.refusal(List.of(refusal)));
                case ContentPlans.Outcome.Accepted(var created, var _, var changes) ->
                    new Planned.Accepted<>(changes, _ -> Optional.of(created));
            };
        }

        @Override
        public Optional<String> replyToRetry(RequestResult result) {
            return Optional.empty();
        }

        private Optional<RequestError> problem() {
            if (name.length() > MAX_NAME_LENGTH || !NAME.matcher(name).matches()) {
                return Optional.of(RequestError.of(
                        RequestError.Kind.INVALID,
                        "invalid name, only 64 [a-zA-Z0-9-_.] characters allowed, and the start and end character must"
                                + " be [a-zA-Z0-9]"));
            }
            if (archive.isPresent()) {
                return Optional.empty();
            }
            if (templating.isPresent() && !templating.get().equals(ContentVersion.GOLANG)) {
                return Optional.of(RequestError.of(
                        RequestError.Kind.INVALID,
                        "unrecognized template type " + templating.get() + ": the only supported type is "
                                + ContentVersion.GOLANG));
            }
            int limit = kind == ObjectKind.SECRET ? Limits.SECRET_BYTES : Limits.CONFIG_BYTES;
            if (content.size() == 0 || content.size() >= limit) {
                return Optional.of(RequestError.of(
                        RequestError.Kind.INVALID,
                        kind.text() + " data must be larger than 0 and less than " + limit + " bytes"));
            }
            return templating
                    .flatMap(_ -> TemplateRules.checkContent(
                            new String(content.toArray(), StandardCharsets.UTF_8), kind == ObjectKind.SECRET))
                    .map(problem ->
                            RequestError.of(RequestError.Kind.INVALID, kind.text() + " " + name + " " + problem));
        }
    }

    /** The result of one removal. An empty {@code error} means success. */
    public record Removal(String nameOrId, Optional<String> error) {}

    /** Removes secrets or configs. Each failed removal gets its own error. */
    public record Remove(RequestId id, ObjectKind kind, List<String> namesOrIds, boolean stepwise)
            implements Request<List<Removal>> {

        @Override
        public String reason() {
            return "remove " + kind.text() + " " + String.join(", ", namesOrIds);
        }

        @Override
        public Planned<List<Removal>> plan(ClusterState state, Context context) {
            var changes = new ArrayList<Change>();
            var removals = new ArrayList<Removal>();
            var draft = state;
            for (var nameOrId : namesOrIds) {
                switch (ContentPlans.remove(draft, kind, nameOrId, stepwise)) {
                    case ContentPlans.Outcome.Refused(var refusal) ->
                        removals.add(new Removal(nameOrId, Optional.of(refusal.message())));
                    case ContentPlans.Outcome.Accepted(var _, var _, var planned) -> {
                        removals.add(new Removal(nameOrId, Optional.empty()));
                        changes.addAll(planned);
                        draft = draft.with(planned);
                    }
                }
            }
            return new Planned.Accepted<>(changes, _ -> List.copyOf(removals));
        }

        @Override
        public List<Removal> replyToRetry(RequestResult result) {
            return successfulRemovals(namesOrIds);
        }
    }

    /** Returns a successful result for each name. */
    static List<Removal> successfulRemovals(List<String> namesOrIds) {
        return namesOrIds.stream()
                .map(name -> new Removal(name, Optional.empty()))
                .toList();
    }

    /** Returns the names of the services whose current spec references the secret or config. */
    public static List<String> referencingServices(
            ClusterState state, String name, Function<ServiceSpec, List<FileReference>> files) {
        return state.services()
                .values()
                .filter(service -> files.apply(state.spec(service)).stream()
                        .anyMatch(file -> file.name().equals(name)))
                .map(io.stackctl.cluster.Service::name)
                .sorted()
                .toList();
    }
}
