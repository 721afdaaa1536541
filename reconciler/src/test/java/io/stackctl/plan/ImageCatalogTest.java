package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.StoredImage;
import io.stackctl.cluster.VisibleState;
import io.stackctl.schedule.ImageVariants;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.copy.ContainerSpecCopy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ImageCatalogTest {
    private static final Instant LATER = Deploys.NOW.plusSeconds(60);

    private final Deploys deploys = new Deploys();

    private StoredImage push(String stack, int version, boolean tagged, String... architectures) {
        var variants = Stream.of(architectures)
                .map(architecture -> new StoredImage.Variant(
                        new Platform("linux", architecture), new StoredImage.Blob(architecture, 1), List.of()))
                .toList();
        var reference = StoredReference.of("web", "%064d".formatted(version))
                .orElseThrow()
                .text();
        var image = new StoredImage(
                stack,
                "web:latest",
                reference,
                variants,
                tagged,
                Deploys.NOW,
                Optional.of(LATER).filter(_ -> !tagged));
        deploys.apply(ImageCatalog.add(deploys.state(), image));
        return image;
    }

    private static ServiceSpec service(String image) {
        return ImageCatalog.pinned(Specs.service("demo_web"), image, List.of());
    }

    private void addNode() {
        var node = Deploys.node("a");
        var was = node.description();
        deploys.change(new Change.PutNode(new Node(
                node.id(),
                1,
                node.role(),
                node.availability(),
                node.labels(),
                new Node.Description("a", was.platform(), 1, 1, was.generic(), Feature.MINIMUM_FORMAT, was.engine()),
                node.status(),
                Instant.EPOCH,
                Instant.EPOCH)));
    }

    private List<String> afterCollection(Instant now) {
        deploys.apply(ImageCatalog.collect(deploys.state(), now));
        return deploys.state().images().values().map(StoredImage::reference).toList();
    }

    private Optional<String> resolved(String stack) {
        return ImageCatalog.resolve(deploys.state(), stack, service("web"))
                .map(spec -> spec.container().image());
    }

    @Test
    void aServiceThatAlwaysPullsIgnoresATagButKeepsABuiltImage() {
        var pushed = push("demo", 1, true);
        var web = service("web");
        var always = web.withContainer(ContainerSpecCopy.of(web.container())
                .pull(ContainerSpec.PullPolicy.ALWAYS)
                .build());

        assertThat(ImageCatalog.resolve(deploys.state(), "demo", always)).isEmpty();
        assertThat(ImageCatalog.resolve(
                        deploys.state(),
                        "demo",
                        always.withContainer(always.container().withImage(pushed.reference()))))
                .isPresent();
    }

    @Test
    void aNameResolvesToTheStacksOwnTagAndThenToTheSharedTag() {
        push("demo", 1, false);
        assertThat(resolved("demo")).isEmpty();
        var own = push("demo", 2, true);
        assertThat(resolved("other")).isEmpty();
        var shared = push("", 3, true);

        assertThat(resolved("demo")).contains(own.reference());
        assertThat(resolved("other")).contains(shared.reference());
    }

    @Test
    void aTagMovesToTheNewestPushAndSurvivesAnUntaggedPush() {
        push("demo", 1, true);
        var newer = push("demo", 2, true);
        push("demo", 2, false);

        assertThat(afterCollection(LATER)).containsExactly(newer.reference());
    }

    @Test
    void anUploadWaitsForItsDeployAndThenLivesAsLongAsItsSpec() {
        addNode();
        var used = push("demo", 1, false);
        var abandoned = push("demo", 2, false);
        assertThat(afterCollection(Deploys.NOW)).containsExactly(used.reference(), abandoned.reference());

        deploys.deploy(Specs.stack("demo", service(used.reference())));
        assertThat(afterCollection(LATER)).containsExactly(used.reference());

        deploys.state().specs().keys().forEach(key -> deploys.change(new Change.RemoveSpec(key)));
        assertThat(afterCollection(Deploys.NOW)).isEmpty();
    }

    @Test
    void aStackCanNeitherUseNorSeeTheImageOfAnother() {
        addNode();
        var image = push("other", 1, true);
        for (var name : List.of(image.reference(), StoredReference.inEngine(image.reference()))) {
            var plan = deploys.accepted(Specs.stack("demo", service(name)), Deploys.PLAIN);
            assertThat(ImageCatalog.refusal(deploys.state(), plan.changes()))
                    .hasValueSatisfying(why -> assertThat(why).contains("demo_web", "another stack"));
        }
        var grant = new Grant(Grant.Role.VIEW, List.of("demo"), List.of());
        assertThat(VisibleState.of(deploys.state(), grant).images()).isEmpty();
    }

    @Test
    void aNodePrefersItsOwnArchitecture() {
        var image = push("", 1, true, "386", "amd64", "arm");

        assertThat(Stream.of("x86_64", "aarch64", "riscv64")
                        .map(node -> ImageVariants.best(image, new Platform("linux", node))
                                .map(variant -> variant.platform().architecture())
                                .orElse("none")))
                .containsExactly("amd64", "arm", "none");
    }

    private void removeSpecs() {
        deploys.state().specs().keys().forEach(key -> deploys.change(new Change.RemoveSpec(key)));
    }

    private String deployUploadedImage() {
        var reference = push("demo", 1, false, "amd64").reference();
        deploys.deploy(Specs.stack("demo", service(reference)));
        return reference;
    }

    @Test
    void anUploadOutlastsAnotherStackThatUsesTheSameImage() {
        addNode();
        var reference = deployUploadedImage();
        push("other", 1, false, "amd64");
        assertThat(afterCollection(Deploys.NOW)).containsExactly(reference, reference);

        removeSpecs();
        afterCollection(Deploys.NOW);
        assertThat(deploys.state().images().values().map(StoredImage::stack)).containsExactly("other");
        assertThat(afterCollection(LATER)).isEmpty();
    }

    @Test
    void anUploadOutlastsTheRemovalOfItsStackThatBeganEarlier() {
        addNode();
        var reference = deployUploadedImage();
        var stack = deploys.state().stacks().values().findFirst().orElseThrow();
        deploys.change(new Change.PutStack(stack.markedForRemoval()));
        var uploaded = Deploys.NOW.plusSeconds(30);
        deploys.apply(ImageCatalog.add(
                deploys.state(),
                new StoredImage("demo", "web:latest", reference, List.of(), false, uploaded, Optional.of(LATER))));
        afterCollection(uploaded);

        removeSpecs();
        assertThat(afterCollection(uploaded)).containsExactly(reference);
        assertThat(afterCollection(LATER)).isEmpty();
    }

    @Test
    void anUploadOfAnImageThatItsStackUsesIsCollectedWithThatStack() {
        addNode();
        deployUploadedImage();
        push("demo", 1, false, "amd64");

        removeSpecs();
        assertThat(afterCollection(Deploys.NOW)).isEmpty();
    }

    @Test
    void largeProjectFilesAreAnImageOfTheirStack() {
        var id = "1".repeat(64);
        var reference =
                StoredReference.of(ArchiveConfigs.IMAGE_NAME, id).orElseThrow().text();
        var stack = Specs.with(
                Specs.stack("demo", Specs.files(Specs.service("demo_web"), List.of(), List.of("demo_files"))),
                List.of(),
                List.of(Specs.config(
                        "demo_files", ArchiveConfigs.storedVersion(id).value())));
        Consumer<String> upload = owner -> deploys.apply(ImageCatalog.add(
                deploys.state(),
                new StoredImage(
                        owner,
                        ArchiveConfigs.IMAGE_NAME,
                        reference,
                        List.of(),
                        false,
                        Deploys.NOW,
                        Optional.of(LATER))));
        addNode();

        upload.accept("other");
        assertThat(ImageCatalog.refusal(
                        deploys.state(), deploys.accepted(stack, Deploys.PLAIN).changes()))
                .hasValueSatisfying(why -> assertThat(why).contains("another stack", "deploy --project"));
        upload.accept("demo");
        assertThat(ImageCatalog.refusal(deploys.state(), deploys.deploy(stack).changes()))
                .isEmpty();

        assertThat(afterCollection(LATER)).contains(reference);
        removeSpecs();
        assertThat(afterCollection(LATER)).isEmpty();
    }
}
