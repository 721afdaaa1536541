package io.stackctl.node.control.request;

import io.stackctl.node.control.loop.RequestError;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.Refusal;
import io.stackctl.plan.Refusal.AlreadyExists;
import io.stackctl.plan.Refusal.ContentMissing;
import io.stackctl.plan.Refusal.Declined;
import io.stackctl.plan.Refusal.ExternalMissing;
import io.stackctl.plan.Refusal.InUse;
import io.stackctl.plan.Refusal.ModeChange;
import io.stackctl.plan.Refusal.NameTaken;
import io.stackctl.plan.Refusal.NeededByRevision;
import io.stackctl.plan.Refusal.NetworkInUse;
import io.stackctl.plan.Refusal.NoPreviousSpec;
import io.stackctl.plan.Refusal.NothingToGoBackTo;
import io.stackctl.plan.Refusal.OutOfSequence;
import io.stackctl.plan.Refusal.PortTaken;
import io.stackctl.plan.Refusal.PreDeployIsFixed;
import io.stackctl.plan.Refusal.PreDeployRuns;
import io.stackctl.plan.Refusal.Predefined;
import io.stackctl.plan.Refusal.Reserved;
import io.stackctl.plan.Refusal.RevisionNeeds;
import io.stackctl.plan.Refusal.SecondWriter;
import io.stackctl.plan.Refusal.StalePlan;
import io.stackctl.plan.Refusal.UnfitAddresses;
import io.stackctl.plan.Refusal.UnfitOption;
import io.stackctl.plan.Refusal.Unknown;
import io.stackctl.plan.Refusal.UnknownRevision;
import io.stackctl.plan.Refusal.Unplaceable;
import io.stackctl.plan.UnplaceableText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the planner's refusal reasons into the refusal of a request. */
public final class PlanRefusals {
    private PlanRefusals() {}

    /**
     * Combines all reasons into one refusal. Its kind is CANNOT_BE_PLACED if all reasons concern placement, and
     * otherwise the kind of the first reason.
     */
    public static RequestError refusal(List<Refusal> reasons) {
        if (reasons.getFirst() instanceof Declined(var reason, var alternative)) {
            return new RequestError(
                    RequestError.Kind.HAZARD,
                    "nothing was rolled back: " + reason,
                    alternative.map(Declined.Alternative::text).stream().toList());
        }
        var unplaceable = reasons.stream()
                .filter(Unplaceable.class::isInstance)
                .map(Unplaceable.class::cast)
                .toList();
        var messages = reasons.stream()
                .filter(reason -> !(reason instanceof Unplaceable))
                .map(Refusal::message);
        var message = Stream.concat(
                        messages, unplaceable.isEmpty() ? Stream.of() : Stream.of(UnplaceableText.of(unplaceable)))
                .collect(Collectors.joining("\n"));
        if (unplaceable.size() == reasons.size()) {
            return new RequestError(RequestError.Kind.CANNOT_BE_PLACED, message, details(unplaceable));
        }
        return RequestError.of(kind(reasons.getFirst()), message);
    }

    private static List<String> details(List<Unplaceable> reasons) {
        return reasons.stream()
                .flatMap(reason -> UnplaceableText.lines(reason).stream())
                .distinct()
                .toList();
    }

    private static RequestError.Kind kind(Refusal reason) {
        return switch (reason) {
            case AlreadyExists exists
            when exists.subject().kind() == ObjectKind.NETWORK -> RequestError.Kind.NETWORK_EXISTS;
            case AlreadyExists exists
            when exists.subject().kind() == ObjectKind.SERVICE -> RequestError.Kind.SERVICE_EXISTS;
            case NameTaken taken when taken.subject().kind() == ObjectKind.SERVICE -> RequestError.Kind.SERVICE_EXISTS;
            case NameTaken _, AlreadyExists _ -> RequestError.Kind.ALREADY_EXISTS;
            case ExternalMissing _, Unknown _, UnknownRevision _ -> RequestError.Kind.NOT_FOUND;
            case PortTaken _,
                    SecondWriter _,
                    NetworkInUse _,
                    InUse _,
                    Predefined _,
                    UnfitAddresses _,
                    UnfitOption _,
                    NeededByRevision _,
                    NothingToGoBackTo _,
                    RevisionNeeds _,
                    PreDeployRuns _,
                    Reserved _,
                    PreDeployIsFixed _,
                    NoPreviousSpec _ -> RequestError.Kind.CONFLICT;
            case Declined _ -> RequestError.Kind.HAZARD;
            case OutOfSequence _ -> RequestError.Kind.OUT_OF_SEQUENCE;
            case StalePlan _ -> RequestError.Kind.STALE_PLAN;
            case ModeChange _, ContentMissing _ -> RequestError.Kind.INVALID;
            case Unplaceable _ -> RequestError.Kind.CANNOT_BE_PLACED;
        };
    }
}
