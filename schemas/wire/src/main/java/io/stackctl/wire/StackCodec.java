package io.stackctl.wire;

import io.stackctl.cluster.Acceptance;
import io.stackctl.cluster.CanarySize;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.SourceRepository;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.proto.AcceptanceMessage;
import io.stackctl.wire.proto.RevisionOriginMessage;
import io.stackctl.wire.proto.RollbackFactsMessage;
import io.stackctl.wire.proto.SourceRepositoryMessage;
import io.stackctl.wire.proto.StackMessage;
import io.stackctl.wire.proto.StackOnFailureMessage;
import io.stackctl.wire.proto.StackPhaseMessage;
import io.stackctl.wire.proto.StackRestMessage;
import io.stackctl.wire.proto.StackResultMessage;
import io.stackctl.wire.proto.StackRevisionMessage;
import io.stackctl.wire.proto.StackServiceMessage;
import io.stackctl.wire.proto.StackStatusMessage;
import java.util.Optional;

/** Converts stacks and their revisions to and from messages. */
public final class StackCodec {
    private static final EnumTable<StackRevision.Result, StackResultMessage> RESULT =
            EnumTable.of(StackRevision.Result.class, StackResultMessage.class, "STACK_RESULT_");
    private static final EnumTable<StackRevision.OnFailure, StackOnFailureMessage> ON_FAILURE =
            EnumTable.of(StackRevision.OnFailure.class, StackOnFailureMessage.class, "STACK_ON_FAILURE_");

    private static final EnumTable<StackPhase, StackPhaseMessage> PHASE =
            EnumTable.of(StackPhase.class, StackPhaseMessage.class, "STACK_PHASE_");

    private StackCodec() {}

    public static StackPhaseMessage toMessage(StackPhase phase) {
        return PHASE.toMessage(phase);
    }

    public static StackPhase fromMessage(StackPhaseMessage message) throws DecodeException {
        return PHASE.fromMessage(message);
    }

    public static StackMessage toMessage(Stack stack) {
        var message = StackMessage.newBuilder()
                .setId(stack.id().value())
                .setName(stack.name())
                .setKeep(stack.keep())
                .setRemoving(stack.removing());
        stack.revisions().forEach(revision -> message.addRevisions(toMessage(revision)));
        stack.acceptances()
                .forEach(acceptance -> message.addAcceptances(AcceptanceMessage.newBuilder()
                        .setAt(Scalars.toMessage(acceptance.at()))
                        .setAuthor(acceptance.author())
                        .setCaller(acceptance.caller())
                        .addAllTokens(acceptance.tokens())));
        stack.repositories().forEach(repository -> message.addRepositories(toMessage(repository)));
        return message.build();
    }

    static SourceRepositoryMessage toMessage(SourceRepository repository) {
        var message = SourceRepositoryMessage.newBuilder()
                .addAllRemotes(repository.remotes())
                .addAllServices(repository.services());
        repository.commit().ifPresent(message::setCommit);
        return message.build();
    }

    static SourceRepository read(SourceRepositoryMessage message) {
        return new SourceRepository(
                message.getRemotesList(),
                Decoding.when(message.hasCommit(), message.getCommit()),
                message.getServicesList());
    }

    public static Stack fromMessage(StackMessage message) throws DecodeException {
        return Decoding.decode(message, StackCodec::read);
    }

    static Stack read(StackMessage message) throws DecodeException {
        return new Stack(
                new StackId(message.getId()),
                message.getName(),
                Decoding.each(message.getRevisionsList(), StackCodec::read),
                message.getRemoving(),
                message.getKeep(),
                Decoding.each(message.getAcceptancesList(), StackCodec::read),
                Decoding.each(message.getRepositoriesList(), StackCodec::read));
    }

    private static Acceptance read(AcceptanceMessage message) throws DecodeException {
        return new Acceptance(
                Scalars.fromMessage(message.getAt()),
                message.getAuthor(),
                message.getCaller(),
                message.getTokensList());
    }

    public static StackRevisionMessage toMessage(StackRevision revision) {
        var message = StackRevisionMessage.newBuilder()
                .setNumber(revision.number())
                .setAt(Scalars.toMessage(revision.at()))
                .setAuthor(revision.author())
                .setMessage(revision.message())
                .setCaller(revision.caller())
                .addAllStartedServices(revision.started())
                .addAllInputs(InputCodec.toMessages(revision.inputs()))
                .setOrigin(originToMessage(revision.origin(), revision.message()))
                .setResult(RESULT.toMessage(revision.result()));
        revision.gitRevision().ifPresent(message::setGitRevision);
        revision.restores().ifPresent(message::setRestores);
        revision.deadline().map(Scalars::toMessage).ifPresent(message::setDeadline);
        revision.onFailure().map(ON_FAILURE::toMessage).ifPresent(message::setOnFailure);
        revision.rest().map(StackCodec::toMessage).ifPresent(message::setRest);
        revision.services()
                .forEach((name, key) -> message.addServices(
                        StackServiceMessage.newBuilder().setName(name).setSpec(KeyCodec.toMessage(key))));
        revision.networks().forEach(id -> message.addNetworks(id.value()));
        revision.secrets().forEach(id -> message.addSecrets(id.value()));
        revision.configs().forEach(id -> message.addConfigs(id.value()));
        return message.build();
    }

    public static StackRevision fromMessage(StackRevisionMessage message) throws DecodeException {
        return Decoding.decode(message, StackCodec::read);
    }

    private static StackRevision read(StackRevisionMessage message) throws DecodeException {
        return new StackRevision(
                message.getNumber(),
                Scalars.fromMessage(message.getAt()),
                message.getAuthor(),
                message.getMessage(),
                Decoding.when(message.hasGitRevision(), message.getGitRevision()),
                Decoding.when(message.hasRestores(), message.getRestores()),
                RevisionServices.of(Decoding.toMap(
                        message.getServicesList(), StackServiceMessage::getName, row -> KeyCodec.read(row.getSpec()))),
                Decoding.each(message.getNetworksList(), NetworkId::new),
                Decoding.each(message.getSecretsList(), SecretId::new),
                Decoding.each(message.getConfigsList(), ConfigId::new),
                RESULT.fromMessage(message.getResult()),
                onFailure(message.getOnFailure()),
                Decoding.when(message.hasRest(), message.getRest(), StackCodec::rest),
                message.getCaller(),
                Decoding.when(message.hasDeadline(), message.getDeadline(), Scalars::fromMessage),
                message.hasOrigin()
                        ? origin(message.getOrigin(), message.getMessage())
                        : LegacyText.revisionOrigin(message.getNumber(), message.getMessage(), message.hasRestores()),
                InputCodec.read(message.getInputsList()),
                message.getStartedServicesList());
    }

    /** {@code text} is the revision's message. */
    public static RevisionOriginMessage originToMessage(RevisionOrigin origin, String text) {
        var kind = switch (origin) {
            case RevisionOrigin.Requested _ -> RevisionOriginMessage.Kind.REQUESTED;
            case RevisionOrigin.PartialDeploy _ -> RevisionOriginMessage.Kind.PARTIAL_DEPLOY;
            case RevisionOrigin.Imported _ -> RevisionOriginMessage.Kind.IMPORTED;
            case RevisionOrigin.DockerApi _ -> RevisionOriginMessage.Kind.DOCKER_API;
            case RevisionOrigin.ManualChange _ -> RevisionOriginMessage.Kind.MANUAL_CHANGE;
            case RevisionOrigin.AutomaticRollback _ -> RevisionOriginMessage.Kind.AUTOMATIC_ROLLBACK;
        };
        var message = RevisionOriginMessage.newBuilder().setKind(kind).addAllSkippedServices(origin.skippedServices());
        origin.failedTask().ifPresent(message::setFailedTask);
        origin.taskFailure().ifPresent(message::setTaskFailure);
        origin.rollback()
                .filter(facts ->
                        !facts.equals(LegacyText.rollback(text).withTask(facts.failedTask(), facts.taskFailure())))
                .map(StackCodec::toMessage)
                .ifPresent(message::setRollback);
        return message.build();
    }

    private static RevisionOrigin origin(RevisionOriginMessage message, String text) throws DecodeException {
        return switch (message.getKind()) {
            case REQUESTED -> new RevisionOrigin.Requested();
            case PARTIAL_DEPLOY -> new RevisionOrigin.PartialDeploy(message.getSkippedServicesList());
            case IMPORTED -> new RevisionOrigin.Imported();
            case DOCKER_API -> new RevisionOrigin.DockerApi();
            case MANUAL_CHANGE -> new RevisionOrigin.ManualChange();
            case AUTOMATIC_ROLLBACK -> rollback(message, text);
            case UNSPECIFIED, UNRECOGNIZED ->
                throw DecodeException.fromNewerVersion("a revision origin of an unknown kind");
        };
    }

    /** The facts of the rollback that the status reports, if any. */
    public static Optional<RevisionOrigin.AutomaticRollback> rollback(StackStatusMessage status)
            throws DecodeException {
        return Decoding.when(status.hasWhyBack(), status.getWhyBack(), text -> rollback(status.getOrigin(), text));
    }

    private static RollbackFactsMessage toMessage(RevisionOrigin.AutomaticRollback rollback) {
        var message = RollbackFactsMessage.newBuilder().setNotes(rollback.notes());
        rollback.service().ifPresent(message::setService);
        rollback.cause().map(RolloutCauseCodec::toMessage).ifPresent(message::setCause);
        return message.build();
    }

    private static RevisionOrigin.AutomaticRollback rollback(RevisionOriginMessage message, String text)
            throws DecodeException {
        Optional<String> task = Decoding.when(message.hasFailedTask(), message.getFailedTask());
        Optional<String> failure = Decoding.when(message.hasTaskFailure(), message.getTaskFailure());
        if (!message.hasRollback()) {
            return LegacyText.rollback(text).withTask(task, failure);
        }
        RollbackFactsMessage facts = message.getRollback();
        return new RevisionOrigin.AutomaticRollback(
                task,
                failure,
                Decoding.when(facts.hasService(), facts.getService()),
                Decoding.when(facts.hasCause(), facts.getCause(), RolloutCauseCodec::read),
                facts.getNotes());
    }

    private static StackRestMessage toMessage(StackRevision.PendingDeploy rest) {
        var message = StackRestMessage.newBuilder().addAllLeftSchedules(rest.leftSchedules());
        rest.canary().ifPresent(canary -> message.setCanary(canary.amount()).setCanaryPercent(canary.percent()));
        return message.build();
    }

    private static StackRevision.PendingDeploy rest(StackRestMessage message) {
        return new StackRevision.PendingDeploy(
                message.getCanary() == 0
                        ? Optional.empty()
                        : Optional.of(new CanarySize(message.getCanary(), message.getCanaryPercent())),
                message.getLeftSchedulesList());
    }

    public static StackOnFailureMessage toMessage(Optional<StackRevision.OnFailure> onFailure) {
        return onFailure.map(ON_FAILURE::toMessage).orElse(StackOnFailureMessage.STACK_ON_FAILURE_UNSPECIFIED);
    }

    /** Returns empty if the user specified no failure action. */
    public static Optional<StackRevision.OnFailure> onFailure(StackOnFailureMessage message) throws DecodeException {
        return message == StackOnFailureMessage.STACK_ON_FAILURE_UNSPECIFIED
                ? Optional.empty()
                : Optional.of(ON_FAILURE.fromMessage(message));
    }
}
