package io.stackctl.plan;

import io.stackctl.spec.PortSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** One reason that a request was refused. A refused request changes nothing. */
public sealed interface Refusal {
    /** A user-facing sentence that states the problem and the remedy. */
    String message();

    /** The name is in use. {@code owner} is the stack that owns the object; empty if it belongs to no stack. */
    record NameTaken(Subject subject, Optional<String> owner) implements Refusal {
        @Override
        public String message() {
            return "%s \"%s\" already exists and %s; choose another name"
                            .formatted(
                                    subject.kind().text(),
                                    subject.name(),
                                    owner.map(stack -> "belongs to stack \"" + stack + "\"")
                                            .orElse("belongs to no stack"))
                    + (subject.kind() == ObjectKind.SERVICE ? "" : ", or declare it as external");
        }
    }

    /**
     * A service would write to the same storage as a leftover service: one that is no longer in the compose files but
     * keeps running because pruning was not requested. If {@code leftover} is {@code STACK/SERVICE}, the service would
     * instead be a second instance on that stack's data. A new kind of refusal would break exhaustive switches.
     */
    record SecondWriter(String service, String leftover, String storage) implements Refusal {
        static SecondWriter besideStack(String service, String otherStack, String otherService, String volume) {
            return new SecondWriter(service, otherStack + "/" + otherService, "volume " + volume);
        }

        @Override
        public String message() {
            int separator = leftover.lastIndexOf('/');
            if (separator >= 0) {
                return ("service \"%s\" would be a second instance on the data of stack \"%s\": its service \"%s\" writes %s"
                                + " with the same image at the same path. For separate data, remove or change the volume's `name`;"
                                + " to share the data, declare the volume `external`; to rename the stack, remove the old one first,"
                                + " which keeps its volumes")
                        .formatted(
                                service, leftover.substring(0, separator), leftover.substring(separator + 1), storage);
            }
            return ("service \"%s\" would write %s while service \"%s\", which is no longer in the compose file, keeps writing it;"
                            + " deploy with --prune if the service was renamed, or deploy both together if they share the data")
                    .formatted(service, storage, leftover);
        }
    }

    /** The object to create already exists. The first part of the message is Docker's. */
    record AlreadyExists(Subject subject, Optional<String> owner) implements Refusal {
        @Override
        public String message() {
            return "%s %s already exists%s"
                    .formatted(
                            subject.kind() == ObjectKind.NETWORK
                                    ? "network with name"
                                    : subject.kind().text(),
                            subject.name(),
                            owner.map(stack -> " and belongs to stack \"" + stack + "\"")
                                    .orElse(""));
        }
    }

    /**
     * An external object does not exist. The message for networks is Docker's, followed by the command that creates the
     * network.
     */
    record ExternalMissing(Subject subject, Optional<String> nearest) implements Refusal {
        @Override
        public String message() {
            var head = "%s \"%s\" is declared as external, but could not be found"
                    .formatted(subject.kind().text(), subject.name());
            return subject.kind() == ObjectKind.NETWORK && nearest.isEmpty()
                    ? head
                            + ". You need to create a swarm-scoped network before the stack is deployed: stackctl network"
                            + " create --driver overlay --attachable " + subject.name()
                    : head + didYouMean(nearest, "create it first");
        }
    }

    /** A command references an object that does not exist. */
    record Unknown(Subject subject, Optional<String> nearest) implements Refusal {
        @Override
        public String message() {
            var head = switch (subject.kind()) {
                case SERVICE -> "no such service: " + subject.name();
                case NETWORK -> "network " + subject.name() + " not found";
                case SECRET, CONFIG, STACK -> subject.kind().text() + " not found: " + subject.name();
            };
            return head + didYouMean(nearest, "");
        }
    }

    /**
     * Another service already uses a published port. The first part of the message is Docker's.
     *
     * @param holderLeftFile whether that service belongs to the same stack but is no longer in its compose files
     */
    record PortTaken(
            String service,
            PortSpec port,
            String holder,
            String holderId,
            PortSpec.PublishMode mode,
            boolean holderLeftFile)
            implements Refusal {

        @Override
        public String message() {
            var portKind = switch (mode) {
                case INGRESS -> "an ingress port";
                case HOST -> "a host-published port";
            };
            var advice = holderLeftFile
                    ? "that service is no longer in the compose file: deploy with --prune to remove it and give the "
                            + "port to service \"%s\""
                    : "choose a different port for service \"%s\"";
            return "port '%d' is already in use by service '%s' (%s) as %s; "
                            .formatted(port.published().orElse(0), holder, holderId, portKind)
                    + advice.formatted(service);
        }
    }

    /** A service's mode cannot be changed. */
    record ModeChange(String service, String from, String to) implements Refusal {
        @Override
        public String message() {
            return ("service mode change is not allowed: \"%s\" is %s and cannot become %s; give the service another"
                            + " name, or remove it first")
                    .formatted(service, from, to);
        }
    }

    /**
     * The service changed between reading its spec and submitting the new spec. The first part of the message is
     * Docker's.
     */
    record OutOfSequence(String service) implements Refusal {
        @Override
        public String message() {
            return "update out of sequence: service %s was changed concurrently; run the command again"
                    .formatted(service);
        }
    }

    /** The service has no previous spec. The first part of the message is Docker's. */
    record NoPreviousSpec(String service) implements Refusal {
        @Override
        public String message() {
            return "service %s does not have a previous spec to roll back to".formatted(service);
        }
    }

    /** The name belongs to a predefined network of the engine or the cluster. The message is Docker's. */
    record Predefined(String network, Wish wish) implements Refusal {
        /** The requested operation. */
        public enum Wish {
            MAKE,
            REMOVE
        }

        @Override
        public String message() {
            return switch (wish) {
                case MAKE -> "operation is not permitted on predefined " + network + " network";
                case REMOVE -> network + " is a pre-defined network and cannot be removed";
            };
        }
    }

    /** The requested addresses are not valid for the network. */
    record UnfitAddresses(String network, String why) implements Refusal {
        @Override
        public String message() {
            return "network \"%s\": %s".formatted(network, why);
        }
    }

    /** The network's options or current state do not allow the request. */
    record UnfitOption(String network, String why) implements Refusal {
        @Override
        public String message() {
            return "network \"%s\": %s".formatted(network, why);
        }
    }

    /** A network cannot be changed while it is in use. */
    record NetworkInUse(String network, List<FieldChange> fields, List<String> services) implements Refusal {
        public NetworkInUse {
            fields = List.copyOf(fields);
            services = List.copyOf(services);
        }

        @Override
        public String message() {
            var paths = fields.stream().map(FieldChange::path).collect(Collectors.joining(", "));
            return ("network \"%s\" cannot be changed (%s) while it is in use by %s; give the network another "
                            + "name, or remove those services first")
                    .formatted(network, paths, String.join(", ", services));
        }
    }

    /** The object is still in use. The message is Docker's. */
    record InUse(Subject subject, List<String> services) implements Refusal {
        public InUse {
            services = List.copyOf(services);
        }

        @Override
        public String message() {
            return "%s '%s' is in use by the following %s: %s"
                    .formatted(
                            subject.kind().text(),
                            subject.name(),
                            services.size() == 1 ? "service" : "services",
                            String.join(", ", services));
        }
    }

    /** A retained stack revision needs the object for a rollback. */
    record NeededByRevision(Subject subject, String stack, long revision) implements Refusal {
        @Override
        public String message() {
            return ("%s '%s' belongs to stack \"%s\" and is needed by its revision %d; it is removed together "
                            + "with the stack")
                    .formatted(subject.kind().text(), subject.name(), stack, revision);
        }
    }

    /** The content of a secret or config is neither in the cluster nor in the request. */
    record ContentMissing(Subject subject) implements Refusal {
        @Override
        public String message() {
            return "the content of %s \"%s\" is missing from the request; deploy again"
                    .formatted(subject.kind().text(), subject.name());
        }
    }

    /** Some tasks of a service cannot run on any node, even an empty node. */
    record Unplaceable(String service, int possible, int wanted, List<NodeReason> reasons) implements Refusal {
        /** Why one node was rejected. */
        public record NodeReason(String node, String reason) {}

        public Unplaceable {
            reasons = List.copyOf(reasons);
        }

        @Override
        public String message() {
            return UnplaceableText.of(List.of(this));
        }
    }

    /** The current plan differs from the reviewed plan. {@code now} is the ID of the current plan. */
    record StalePlan(String stack, String reviewed, String now) implements Refusal {
        @Override
        public String message() {
            return ("plan %s of stack \"%s\" is stale: the files, the options, an image or the cluster changed "
                            + "since it was created (the plan is now %s); nothing was changed, review it again with "
                            + "stackctl diff")
                    .formatted(reviewed, stack, now);
        }
    }

    /** A pre-deploy command of an earlier deploy, such as a migration, has not finished. */
    record PreDeployRuns(String stack, long revision) implements Refusal {
        @Override
        public String message() {
            return ("revision %d of stack \"%s\" is still running its x-pre-deploy commands; wait for them, or cancel the deploy with: stackctl abort"
                            + " %2$s")
                    .formatted(revision, stack);
        }
    }

    /** A name or port that an unfinished release will need, or needs in order to roll back. */
    record Reserved(String what, String service, String stack, long revision) implements Refusal {
        @Override
        public String message() {
            return "%s is reserved for service %s by revision %d of stack \"%s\" until that stack's release has finished; wait for it, or promote or abort it"
                    .formatted(what, service, revision, stack);
        }
    }

    /**
     * The job that runs a pre-deploy command cannot be changed: the command would run again, or would wrongly count as
     * completed.
     */
    record PreDeployIsFixed(String service) implements Refusal {
        @Override
        public String message() {
            return ("service %s runs an x-pre-deploy command and cannot be changed; remove it to fail the deploy, "
                            + "or deploy again with a different command")
                    .formatted(service);
        }
    }

    /** The rollback target is not a retained revision. {@code kept} lists the retained revision numbers. */
    record UnknownRevision(String stack, long revision, List<Long> kept) implements Refusal {
        public UnknownRevision {
            kept = List.copyOf(kept);
        }

        @Override
        public String message() {
            return "stack \"%s\" has no revision %d; available revisions: %s"
                    .formatted(
                            stack,
                            revision,
                            kept.stream().map(number -> Long.toString(number)).collect(Collectors.joining(", ")));
        }
    }

    /** There is no earlier settled revision to roll back to. */
    record NothingToGoBackTo(String stack, boolean hasEarlierRevisions) implements Refusal {
        @Override
        public String message() {
            String restore = hasEarlierRevisions
                    ? ". To restore one that has not converged, find it in stackctl history, and run: stackctl rollback --to REVISION "
                            + stack
                    : "";
            return ("stack \"%s\" has no earlier converged revision to roll back to. Deploy a corrected file, or stop "
                                    + "its tasks, including a migration that hangs, with: stackctl stop %1$s")
                            .formatted(stack)
                    + restore;
        }
    }

    /** A rollback leaves a release in place, because undoing it could do harm, or the caller may mean another. */
    record Declined(String reason, Optional<Alternative> alternative) implements Refusal {
        /** The command that undoes the release anyway, and its introductory text. */
        public record Alternative(String purpose, String command) {
            public String text() {
                return purpose + ": " + command;
            }
        }

        @Override
        public String message() {
            return reason + alternative.map(command -> ". " + command.text()).orElse("");
        }
    }

    /** The rollback target needs an object that no longer exists. */
    record RevisionNeeds(String stack, long revision, Subject missing) implements Refusal {
        @Override
        public String message() {
            return "revision %d of stack \"%s\" needs %s, which no longer exists; nothing was changed"
                    .formatted(revision, stack, missing);
        }
    }

    private static String didYouMean(Optional<String> nearest, String otherwise) {
        return nearest.map(name -> "; did you mean \"" + name + "\"?")
                .orElse(otherwise.isEmpty() ? "" : "; " + otherwise);
    }
}
