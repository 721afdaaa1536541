package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.spec.Immutable;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.ImagesGrpc;
import io.stackctl.wire.proto.ListImagesReply;
import io.stackctl.wire.proto.ListImagesRequest;
import io.stackctl.wire.proto.ListedImage;
import io.stackctl.wire.proto.PairMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project's images on an arm64 client, whose docker is a script with the containerd image store. The nodes are amd64. */
class ProjectImagesTest {
    private static final String DOCKER = """
            #!/bin/sh
            echo "$*" >> calls
            case "$*" in
              "buildx inspect") echo "Driver:   docker-container" ;;
              "context show") echo desktop ;;
              "image inspect --format"*--platform=linux/amd64*) test -f amd64.tar && echo "1 linux/amd64" ;;
              "image inspect --format"*) echo "1 linux/arm64" ;;
              "buildx build"*)
                echo "the output of the build"
                test ! -f broken || exit 3
                for word; do case $word in --tag=stackctl.invalid/*) grep -c 'buildx build' calls > "${word##*:}" ;; esac; done ;;
              "image inspect -- stackctl.invalid/"*) printf '[{"Id": "sha256:%s"}]' "$(cat "${4##*:}")" ;;
              "image inspect -- demo-base:latest")
                if test -s moves; then sed -i 1d moves; echo '[{"Id": "sha256:other"}]'; else echo '[{"Id": "sha256:1"}]'; fi ;;
              "image inspect"*)
                for id; do :; done
                case $id in sha256:*) ;; *) id=sha256:tagged ;; esac
                architecture=arm64
                case "$*" in *--platform=linux/amd64*) test -f amd64.tar || exit 1; architecture=amd64 ;; esac
                printf '[{"Id": "%s", "Descriptor": {}, "Os": "linux", "Architecture": "%s"}]' "$id" "$architecture" ;;
              "image save --platform=linux/amd64"*) cat amd64.tar ;;
              "image save"*) cat arm64.tar ;;
              push*) echo "latest: digest: sha256:$(printf %064d 7) size: 1" ;;
            esac
            """;
    private static final String PRIVATE = "services: {web: {image: 'private/web:1'}}";

    private final ListImagesReply.Builder storedImages = ListImagesReply.newBuilder();
    private final FakeCluster cluster = new FakeCluster(new ImagesGrpc.ImagesImplBase() {
        @Override
        public void listImages(ListImagesRequest request, StreamObserver<ListImagesReply> to) {
            to.onNext(storedImages.build());
            to.onCompleted();
        }
    });

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void installDocker() throws IOException {
        var script = DOCKER.replace("#!/bin/sh\n", "#!/bin/sh\ncd '" + directory + "'\n");
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("docker"), script), PosixFilePermissions.fromString("rwx------"));
        Files.writeString(directory.resolve("Dockerfile"), "FROM scratch\n");
        Files.writeString(directory.resolve("calls"), "");
        addPlatform("arm64");
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    private void addPlatform(String architecture) throws IOException {
        var files = Map.of(
                "manifest.json",
                "[{\"Config\": \"config\", \"Layers\": []}]",
                "config",
                "{\"os\": \"linux\", \"architecture\": \"" + architecture + "\"}");
        try (var tar = new TarArchiveOutputStream(Files.newOutputStream(directory.resolve(architecture + ".tar")))) {
            for (var file : files.entrySet()) {
                var entry = new TarArchiveEntry(file.getKey());
                entry.setSize(file.getValue().length());
                tar.putArchiveEntry(entry);
                tar.write(file.getValue().getBytes(StandardCharsets.US_ASCII));
                tar.closeArchiveEntry();
            }
        }
    }

    private CommandRun run(String command, String compose) throws IOException {
        var file = Files.writeString(directory.resolve("compose.yml"), compose);
        var variables = Map.of(
                "PATH",
                directory + ":/usr/bin:/bin",
                "TMPDIR",
                directory.toString(),
                "XDG_CACHE_HOME",
                directory.toString());
        var line = Stream.concat(Stream.of(command.split(" ")), Stream.of("--project", "-c", file.toString(), "demo"));
        return CommandRun.withVariables(cluster, variables, line.toArray(String[]::new));
    }

    private List<String> builds() throws IOException {
        return calls("buildx build");
    }

    private List<String> calls(String start) throws IOException {
        return Files.readAllLines(directory.resolve("calls")).stream()
                .filter(call -> call.startsWith(start))
                .toList();
    }

    private void lookupFails(String reason) {
        cluster.plan = cluster.plan.toBuilder()
                .clearWarnings()
                .addUnchecked("demo_web")
                .clearUnresolvedImages()
                .addUnresolvedImages(
                        PairMessage.newBuilder().setName("private/web:1").setValue(reason))
                .addWarnings("cannot resolve the digest of image private/web:1 for service demo_web: " + reason)
                .build();
    }

    private String lastRequest() {
        return cluster.deploys.getLast().getStack().toString();
    }

    @Test
    void aClusterThatCannotStoreImagesIsNoticedBeforeTheBuild() throws IOException {
        assertThat(run("deploy", "services: {web: {build: .}}").err()).contains("does not support this request");
        assertThat(builds()).isEmpty();
    }

    @Test
    void aCopyThatFitsNoNodeIsNotUsed() throws IOException {
        lookupFails("pull access denied");

        assertThat(run("diff", PRIVATE).err()).contains("is for linux/arm64, but the nodes run linux/amd64");
        assertThat(lastRequest()).doesNotContain("stackctl.internal");
    }

    @Test
    void strictImagesApplyOnlyAfterLocalImagesAreTaken() throws IOException {
        addPlatform("amd64");
        lookupFails("pull access denied");

        var _ = run("diff --strict-images", PRIVATE);

        assertThat(cluster.deploys)
                .extracting(request -> request.getStrictImages())
                .containsExactly(false, true);
        assertThat(lastRequest()).contains("stackctl.internal/private/web");
    }

    @Test
    void aCopyIsUsedInTheNodesPlatformAndWithTheRegistrysReason() throws IOException {
        addPlatform("amd64");
        lookupFails("pull access denied; if the image is private, run docker login");

        assertThat(run("diff", PRIVATE).err()).contains("cannot pull it: pull access denied", "docker login");
        assertThat(lastRequest())
                .contains("stackctl.internal/private/web", "amd64")
                .doesNotContain("arm64");
    }

    @Test
    void aCopyDoesNotReplaceARegistryThatIsBusy() throws IOException {
        addPlatform("amd64");
        for (var reason : List.of(
                "toomanyrequests: slow down",
                "the engine did not respond in time",
                "i/o timeout",
                "no response within 60 s",
                "retry-after: 1.2ms, allowed: 44000/minute",
                "Data limit exceeded")) {
            lookupFails(reason);

            assertThat(run("diff", PRIVATE).err()).contains("stackctl image push private/web:1");
            assertThat(lastRequest()).doesNotContain("stackctl.internal");
        }
    }

    @Test
    void anImageBasedOnAServiceIsBuiltWhereThatImageIs() throws IOException {
        var diff = run("diff", """
                services:
                  base: {build: {context: ., pull: true}}
                  web: {build: {context: ., pull: true, additional_contexts: {base: "service:base"}}}
                """);

        assertThat(diff.err()).contains("Service web is built with the builder desktop and without `pull`");
        assertThat(builds().getFirst()).contains("--pull").doesNotContain("--builder");
        assertThat(builds().getLast())
                .contains("--builder=desktop", "docker-image://stackctl.invalid/base:1")
                .doesNotContain("--pull");
    }

    @Test
    void aPartialDeployBuildsOnlyTheImagesThatItNeeds() throws IOException {
        var diff = run("diff --service worker --no-deps", """
                services:
                  base: {build: .}
                  db: {build: .}
                  web: {image: "app:1", depends_on: [db], build: {context: ., additional_contexts: {base: "service:base"}}}
                  worker: {image: "app:1"}
                """);

        assertThat(builds()).as(diff.err()).hasSize(2).noneMatch(call -> call.contains("demo-db"));
        assertThat(lastRequest()).contains("stackctl.internal").doesNotContain("demo_web");
    }

    @Test
    void aRefusalPreventsTheBuildUnlessAnotherDeployRunsItsPreDeployCommands() throws IOException {
        cluster.planFailure = Optional.of(Status.FAILED_PRECONDITION.withDescription("any wording"));
        assertThat(run("diff", "services: {web: {build: .}}").err()).contains("any wording");
        assertThat(builds()).isEmpty();

        cluster.revisions.add(new StackRevision(
                1,
                Samples.START,
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                RevisionServices.of(new TreeMap<>()),
                List.of(),
                List.of(),
                List.of(),
                StackRevision.Result.ROLLING,
                Optional.empty(),
                Optional.of(new StackRevision.PendingDeploy(Optional.empty(), List.of())),
                "",
                Optional.empty(),
                new RevisionOrigin.Requested(),
                Immutable.emptyMap(),
                List.of()));
        run("diff", "services: {web: {build: .}}");

        assertThat(builds()).hasSize(1);
    }

    @Test
    void anImageThatTheClusterHasIsNotReportedAsTakenFromTheLocalEngine() throws Exception {
        addPlatform("amd64");
        lookupFails("pull access denied");
        assertThat(run("diff", PRIVATE).err()).contains("is taken from the local Docker Engine");
        var spec = SpecCodec.fromMessage(cluster.deploys.getLast().getStack())
                .services()
                .getFirst();

        storedImages.addImages(
                ListedImage.newBuilder().setReference(spec.container().image()));
        assertThat(run("diff", PRIVATE).err()).isEqualTo("Image private/web:1 is already stored in the cluster\n");
    }

    @Test
    void identicalBuildsRunOnceAndAreFollowedByTheirId() throws IOException {
        var diff = run("diff", """
                services:
                  web: {build: {context: ., args: {TOKEN: a}}}
                  worker: {build: {context: ., args: {TOKEN: a}, tags: ["extra:1"]}, depends_on: [web]}
                  other: {build: {context: ., args: {TOKEN: b}}}
                """);

        assertThat(builds()).as(diff.err()).hasSize(2);
        assertThat(calls("image tag")).hasSize(2).anyMatch(call -> call.matches(".* sha256:\\d demo-worker:latest"));
        assertThat(calls("image save")).containsExactlyInAnyOrder("image save -- sha256:1", "image save -- sha256:2");
        assertThat(calls("image rm"))
                .singleElement()
                .asString()
                .contains("stackctl.invalid/")
                .doesNotContain("demo-");
        assertThat(lastRequest()).contains("stackctl.internal/demo-web:", "stackctl.internal/demo-worker:");
    }

    @Test
    void aBuildIsRepeatedAfterThatOfADependencyWhichMayBeItsBase() throws IOException {
        run("diff", """
                services:
                  a: {build: .}
                  b: {build: {context: ., target: base}}
                  c: {build: ., depends_on: [b]}
                """);

        assertThat(builds()).hasSize(3);
    }

    @Test
    void aBuildIsRepeatedIfAnotherJobMovesTheNameOfItsBaseImage() throws IOException {
        Files.writeString(directory.resolve("web.Dockerfile"), "ARG STACK=demo\nFROM \\\n ${STACK}-base\n");
        var compose = """
                services:
                  base: {build: .}
                  unrelated: {build: {context: ., target: other}, depends_on: [base]}
                  web: {build: {context: ., dockerfile: web.Dockerfile}, depends_on: [base]}
                """;
        Files.writeString(directory.resolve("moves"), "once\n");

        var repeated = run("diff", compose);
        assertThat(repeated.code()).as(repeated.err()).isZero();
        assertThat(builds()).hasSize(4);
        assertThat(calls("image tag -- sha256:1 demo-base:latest")).hasSize(2);
        assertThat(calls("image save")).contains("image save -- sha256:4").doesNotContain("image save -- sha256:3");

        Files.writeString(directory.resolve("calls"), "");
        Files.writeString(directory.resolve("moves"), "again\n".repeat(3));
        var failed = run("diff", compose);
        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.err()).contains("another process gave the name demo-base:latest", "run the command again");
    }

    @Test
    void anImageIsExportedOnceToLearnItsIdentity() throws IOException {
        addPlatform("amd64");
        lookupFails("pull access denied");
        run("diff", PRIVATE);
        var first = lastRequest();

        run("diff", PRIVATE);
        assertThat(calls("image save")).hasSize(1);
        assertThat(lastRequest()).isEqualTo(first);

        Files.write(directory.resolve("stackctl/image-digests"), new byte[] {-1, ' ', 0});
        run("diff", PRIVATE);
        assertThat(calls("image save")).hasSize(2);
        assertThat(lastRequest()).isEqualTo(first);
    }

    @Test
    void theOutputOfABuildIsPrintedOnRequestOrIfItFails() throws IOException {
        var compose = "services: {web: {image: 'app:1', build: .}}";
        var output = "the output of the build";
        assertThat(run("diff", compose).err()).contains("Building app:1").doesNotContain(output);
        assertThat(run("deploy --detach --push --progress plain", compose).err())
                .containsOnlyOnce(output);

        Files.writeString(directory.resolve("broken"), "");
        for (var command :
                List.of("diff", "deploy --detach --push --progress plain", "deploy --detach --push --quiet")) {
            assertThat(run(command, compose).err()).containsOnlyOnce(output).contains("docker exited with code 3");
        }
    }

    @Test
    void aPushOfAnotherImageThanTheBuiltOneIsNotDeployed() throws IOException {
        var deploy = run("deploy --detach --push", "services: {web: {image: 'app:1', build: .}}");

        assertThat(deploy.code()).isEqualTo(1);
        assertThat(deploy.err()).contains("another process gave the name app:1 to a different image");
    }
}
