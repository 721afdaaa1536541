package io.stackctl.node.control.api;

import io.grpc.Metadata;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.loop.ForwardingRequest;
import io.stackctl.node.control.loop.Request;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.Planned;
import io.stackctl.wire.HazardCodec;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.HazardMessage;
import io.stackctl.wire.proto.Problem;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Drops the hazards about volumes that turn out to be empty. The planner cannot know that, so the nodes are asked once it
 * has found such a hazard.
 */
record DisprovenHazards(VolumeSurvey volumes) {
    interface Submission<T> {
        T submit(Request<T> request) throws StatusException, InterruptedException;
    }

    /** Submits the request. If it is refused for an empty volume, submits it once more without that hazard. */
    <T> T submit(Request<T> request, Submission<T> submission) throws StatusException, InterruptedException {
        try {
            return submission.submit(request);
        } catch (StatusException refusal) {
            Metadata trailers = refusal.getTrailers();
            Problem problem = trailers == null ? null : trailers.get(ProblemTrailer.KEY);
            Set<String> tokens = problem == null ? Set.of() : tokens(problem.getHazardsList());
            if (tokens.isEmpty()) {
                throw refusal;
            }
            return submission.submit(new Informed<>(request, tokens));
        }
    }

    /** Returns the hazards that remain. */
    List<HazardMessage> removeFrom(List<HazardMessage> hazards) {
        Set<String> tokens = tokens(hazards);
        return hazards.stream()
                .filter(message -> HazardCodec.fromMessages(List.of(message)).stream()
                        .noneMatch(hazard -> tokens.contains(hazard.token())))
                .toList();
    }

    private Set<String> tokens(List<HazardMessage> messages) {
        List<Hazard> detaching = HazardCodec.fromMessages(messages).stream()
                .filter(hazard -> hazard.kind() == Hazard.Kind.DETACH)
                // A directory from Compose or in a task is no named volume, so the nodes cannot be asked for it.
                .filter(hazard -> !hazard.subject().contains("/"))
                .toList();
        Set<String> empty =
                volumes.emptyVolumes(detaching.stream().map(Hazard::subject).toList());
        return detaching.stream()
                .filter(hazard -> empty.contains(hazard.subject()))
                .map(Hazard::token)
                .collect(Collectors.toSet());
    }

    private record Informed<T>(Request<T> request, Set<String> disproven) implements ForwardingRequest<T> {

        @Override
        public Planned<T> plan(ClusterState state, Context context) {
            return request.plan(state, context).mapRisk(risk -> risk.without(disproven));
        }
    }
}
