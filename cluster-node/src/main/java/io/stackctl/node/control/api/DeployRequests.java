package io.stackctl.node.control.api;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.CanarySize;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.registry.RequestCredentials;
import io.stackctl.node.control.registry.UncheckedImages;
import io.stackctl.node.control.request.ContentVault;
import io.stackctl.node.control.request.DefaultRollbackOrders;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.plan.Checkout;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.rules.TemplateRules;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.SecretSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.wire.ArchiveCodec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.InputCodec;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.StackCodec;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.NamedContentMessage;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Converts a deploy message into a control loop request. Secrets and configs are versioned here, and secrets are
 * encrypted so that their plaintext goes no further.
 */
final class DeployRequests {
    /** Caps the deploy timeout, so that its deadline cannot overflow an {@code Instant}. */
    private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

    private final ContentVault vault;
    private final RequestCredentials registryCredentials;
    private final TreeMap<Contents.Key, Bytes> contents = new TreeMap<>();

    private DeployRequests(ContentVault vault, RequestCredentials registryCredentials) {
        this.vault = vault;
        this.registryCredentials = registryCredentials;
    }

    /**
     * A decoded deploy.
     *
     * @param unchecked the images that could not be checked, reported to the user whatever the outcome of the request
     * @param imageFailure why the deploy must fail rather than keep images that may be outdated; a plan only reports it
     */
    record Decoded(StackRequests.Deploy request, UncheckedImages unchecked, Optional<String> imageFailure) {}

    static Decoded read(DeployRequest message, ClusterState state, ImageDigests shared) throws DecodeException {
        var vault = new ContentVault(state.settings().contentKey().orElseThrow());
        var sentCredentials = RequestCredentials.of(state, Pairs.fromMessages(message.getRegistryAuthList()));
        var stack = SpecCodec.fromMessage(message.getStack());
        RequestLimits.check(stack, state);
        var digests = shared.forCommand(message.getCommandId(), stack, state);
        digests.prefetch(stack, message.getResolveImage(), state, sentCredentials);
        var registryCredentials = digests.verify(sentCredentials, stack.services(), state);
        var resolved = digests.resolve(stack, message.getResolveImage(), state, registryCredentials);
        var unchecked = resolved.unchecked().withWarnings(registryCredentials.warnings());
        if (message.getStrictImages() && !unchecked.services().isEmpty()) {
            throw new DecodeException(
                    "--strict-images requires a digest for every image: " + String.join("; ", unchecked.warnings()));
        }
        var request = new DeployRequests(vault, registryCredentials).request(message, resolved.spec());
        var recorded = RecordedDigests.of(stack, request, unchecked, state);
        Optional<String> failure = imageFailure(message, unchecked.describe(recorded.blocking()), state);
        return new Decoded(request, failure.isPresent() ? unchecked : unchecked.keeping(recorded.kept()), failure);
    }

    /** {@code --resolve-image changed} consents to the recorded digests, and a retry must get its original response. */
    private static Optional<String> imageFailure(
            DeployRequest message, Optional<String> failedLookups, ClusterState state) {
        if (message.getResolveImage() == ResolveImageMessage.RESOLVE_IMAGE_CHANGED
                || state.requests().contains(new RequestId(message.getRequestId()))) {
            return Optional.empty();
        }
        return failedLookups.map(
                failure -> failure + ". To deploy with the images that run now, add --resolve-image changed");
    }

    private static DeployOptions options(DeployRequest message) throws DecodeException {
        if (message.getCanary() < 0 || (message.getCanaryPercent() && message.getCanary() > 100)) {
            throw new DecodeException("the canary size must be at least 1 task, or a percentage from 1% to 100%");
        }
        return new DeployOptions(
                message.getPrune(),
                message.getAllowPending(),
                message.getPlanId().isEmpty() ? Optional.empty() : Optional.of(message.getPlanId()),
                StackCodec.onFailure(message.getOnFailure()),
                message.getKeep(),
                message.getCanary() == 0
                        ? Optional.empty()
                        : Optional.of(new CanarySize(message.getCanary(), message.getCanaryPercent())),
                message.getRenewAnonymousVolumes(),
                timeout(message),
                message.getAcceptList(),
                InputCodec.fromMessage(message.getInputs()),
                message.getStartServicesList(),
                message.getForceRecreate());
    }

    private static Optional<Duration> timeout(DeployRequest message) {
        return Optional.of(message.getTimeout())
                .filter(time -> time.getSeconds() > 0)
                .map(time -> Duration.ofSeconds(Math.min(time.getSeconds(), MAX_TIMEOUT.toSeconds())));
    }

    private StackRequests.Deploy request(DeployRequest message, StackSpec stack) throws DecodeException {
        var secrets = new ArrayList<SecretSpec>();
        var secretContents = byName(message.getSecretContentsList());
        for (var secret : stack.secrets()) {
            secrets.add(secret(secretContents, secret));
        }
        var configs = new ArrayList<ConfigSpec>();
        var configContents = byName(message.getConfigContentsList());
        for (var config : stack.configs()) {
            configs.add(config(configContents, config));
        }
        return new StackRequests.Deploy(
                new RequestId(message.getRequestId()),
                stack.withContents(secrets, configs),
                new Contents(contents),
                registryCredentials.encryptedCredentials(stack.services()),
                options(message),
                message.getAuthor(),
                message.getMessage(),
                message.hasGitRevision() ? Optional.of(message.getGitRevision()) : Optional.empty(),
                origin(message),
                DefaultRollbackOrders.of(stack, message.getStatedRollbackOrdersList()),
                new Checkout(message.getGitRemotesList(), message.getKnownCommitsList()),
                List.of());
    }

    private static RevisionOrigin origin(DeployRequest message) {
        if (message.getSkippedServicesCount() > 0) {
            return new RevisionOrigin.PartialDeploy(message.getSkippedServicesList());
        }
        return message.getInheritsPorts() ? new RevisionOrigin.Imported() : new RevisionOrigin.Requested();
    }

    private static Map<String, ByteString> byName(List<NamedContentMessage> contents) {
        var byName = new HashMap<String, ByteString>();
        contents.forEach(content -> byName.put(content.getName(), content.getContent()));
        return byName;
    }

    private SecretSpec secret(Map<String, ByteString> contentsByName, SecretSpec secret) throws DecodeException {
        var content = contentsByName.get(secret.name());
        if (content == null) {
            return secret;
        }
        var bytes = content.toByteArray();
        checkTemplate(ObjectKind.SECRET, secret.name(), secret.templating(), bytes);
        var version = vault.secretVersion(secret.name(), bytes).templated(secret.templating());
        contents.put(new Contents.Key(ObjectKind.SECRET, secret.name(), version), vault.seal(secret.name(), bytes));
        return new SecretSpec(secret.name(), secret.labels(), Optional.of(version), secret.templating());
    }

    private static void checkTemplate(ObjectKind kind, String name, Optional<String> driver, byte[] content)
            throws DecodeException {
        var problem = driver.filter(ContentVersion.GOLANG::equals)
                .flatMap(_ -> TemplateRules.checkContent(
                        new String(content, StandardCharsets.UTF_8), kind == ObjectKind.SECRET));
        if (problem.isPresent()) {
            throw new DecodeException(kind.text() + " " + name + " " + problem.get());
        }
    }

    private static ContentVersion version(ConfigSpec config, byte[] content) throws DecodeException {
        if (!config.templating().equals(Optional.of(ArchiveConfigs.DRIVER))) {
            return ContentVault.configVersion(content).templated(config.templating());
        }
        try {
            return ArchiveCodec.verify(content);
        } catch (InvalidArchive invalid) {
            throw new DecodeException(
                    "config " + config.name() + " is not a valid archive of project files: " + invalid.getMessage());
        }
    }

    private ConfigSpec config(Map<String, ByteString> contentsByName, ConfigSpec config) throws DecodeException {
        var content = contentsByName.get(config.name());
        if (content == null) {
            return config;
        }
        var bytes = content.toByteArray();
        checkTemplate(ObjectKind.CONFIG, config.name(), config.templating(), bytes);
        var version = version(config, bytes);
        contents.put(new Contents.Key(ObjectKind.CONFIG, config.name(), version), Bytes.of(bytes));
        return new ConfigSpec(config.name(), config.labels(), Optional.of(version), config.templating());
    }
}
