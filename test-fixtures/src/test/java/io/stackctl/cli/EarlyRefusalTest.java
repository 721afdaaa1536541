package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.stackctl.cli.image.NodePlatforms;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.StoredImage;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.StoredReference;
import io.stackctl.wire.proto.CommitImageReply;
import io.stackctl.wire.proto.CommitImageRequest;
import io.stackctl.wire.proto.FindBlobsReply;
import io.stackctl.wire.proto.FindBlobsRequest;
import io.stackctl.wire.proto.ImagesGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A deploy is refused before its build, unless the build decides whether it would do harm. */
@Tag("slow")
class EarlyRefusalTest {
    /** The image depends on the file {@code source}. The engine has one image that it did not build. */
    private static final String DOCKER = """
            #!/bin/sh
            PATH=/usr/bin:/bin
            cd "$(dirname "$0")"
            case "$*" in
            "buildx build"*) echo build >> builds ;;
            "image inspect --format"*private*) echo "1 linux/amd64" ;;
            "image inspect --format"*) exit 1 ;;
            "image inspect"*) printf '[{"Id": "sha256:%s", "Os": "linux", "Architecture": "amd64"}]' "$(cat source)" ;;
            "image save"*)
              echo '[{"Config": "config", "Layers": []}]' > manifest.json
              printf '{"os": "linux", "architecture": "amd64", "author": "%s"}' "$(cat source)" > config
              tar -c manifest.json config ;;
            esac
            """;

    private static final String PROJECT = "--project -c @shop.yml";
    private static final String WEB = "build: {context: ., args: {API: '${API}'}}, environment: {KEY: '${KEY}'}";

    @TempDir
    private Path directory = Path.of("");

    private final AtomicInteger uploads = new AtomicInteger();
    private volatile boolean databaseExists = true;
    private DeployedShop shop;

    @BeforeEach
    void start() throws Exception {
        shop = new DeployedShop(directory, new ProcessCluster(directory, (image, _) -> lookUp(image)));
        shop.cluster.serve(new ImageStore());
        shop.write("docker", DOCKER);
        shop.write("Dockerfile", "FROM scratch\n");
        shop.write("source", "1");
        shop.variables.put("XDG_CACHE_HOME", directory.toString());
        shop.variables.put("API", "https://shop.example");
        shop.variables.put("KEY", "key");
        write(WEB, "");
        forgetWork();
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy --detach --project", "up -d --project", "deploy --detach --build --strict-images"})
    void aHazardOfTheSettingsComesBeforeTheBuild(String command) throws IOException {
        assertThat(shop.run(command.replace("up -d", "deploy --detach") + " -c @shop.yml")
                        .code())
                .isZero();
        forgetWork();
        shop.variables.put("KEY", "");

        ProcessRun refused = shop.run(command + " -c @shop.yml");
        assertThat(refused.code()).as("%s", refused).isEqualTo(8);
        assertThat(refused.err()).contains("--accept empty:KEY");
        assertWork(0, 0);
    }

    @Test
    void aHazardOfTheImageComesBeforeTheUploadAndOnlyIfTheImageDiffers() throws IOException {
        deploy();
        shop.variables.put("API", "");
        shop.write("source", "2");
        shop.refuses(PROJECT, "empty:API");
        assertWork(1, 0);

        shop.write("source", "1");
        shop.passes(PROJECT);
    }

    @Test
    void anotherTagDiffersWhateverTheBuildGives() throws IOException {
        write("build: ., image: 'app:1${KEY}'", "");
        deploy();
        shop.variables.put("KEY", "");
        shop.refuses(PROJECT, "empty:KEY");
        assertWork(0, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"KEY", "API", "KEY API"})
    void aPersonIsAskedOnce(String emptied) throws IOException {
        deploy();
        shop.write("source", "2");
        List.of(emptied.split(" ", -1)).forEach(name -> shop.variables.put(name, ""));
        var variables = new HashMap<>(shop.variables);
        variables.put("PATH", directory.toString());

        String file = directory.resolve("shop.yml").toString();
        ProcessRun accepted =
                ProcessRun.answering("y\n", shop.cluster, variables, "deploy", "-d", "--project", "-c", file);
        assertThat(accepted.code()).as("%s", accepted).isZero();
        assertThat(accepted.err()).containsOnlyOnce("[y/N]");
        assertWork(1, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"build: .", "image: 'private/web:1'"})
    void aStoppedServiceStopsOnlyTheDeployThatChangesIt(String image) throws IOException {
        write(image + ", ports: ['80']", "db: {image: 'app:1'}");
        String deploy = "deploy --detach " + PROJECT;
        assertThat(shop.run(deploy).code()).isZero();
        assertThat(ProcessRun.of(shop.cluster, "stop", "--detach", "shop_web").code())
                .isZero();
        ProcessRun unchanged = shop.run(deploy);
        assertThat(unchanged.code()).as("%s", unchanged).isZero();

        forgetWork();
        shop.write("source", "2");
        assertThat(shop.run(deploy).err()).contains("--accept stopped:shop_web");
        assertThat(uploads).hasValue(0);

        ProcessRun started = shop.run(deploy + " --strict-images --service web --force-recreate");
        assertThat(started.code()).as("%s", started).isZero();
    }

    @Test
    void aTagThatIsGoneFailsBeforeTheBuild() throws IOException {
        write(WEB, "db: {image: 'db:1'}");
        assertThat(shop.run("deploy --detach " + PROJECT).code()).isZero();
        forgetWork();
        databaseExists = false;

        assertThat(shop.run("deploy --detach " + PROJECT).err()).contains("nothing was changed", "db:1");
        assertWork(0, 0);
    }

    @Test
    void aConflictWithASkippedServiceComesBeforeTheBuild() throws IOException {
        write(WEB + ", network_mode: 'service:db'", "db: {image: 'app:1'}");
        assertThat(shop.deploy(PROJECT + " --service web --no-deps").err()).contains("add --service db");
        assertWork(0, 0);
    }

    @Test
    void theDeployOfAOneOffCommandIsRefusedBeforeItsBuild() throws IOException {
        write(
                WEB + ", depends_on: [db]",
                "db: {image: 'app:1', volumes: ['data:/data'], deploy: {update_config: {order: start-first}}}");
        shop.name = "web";

        ProcessRun refused = shop.run("run --detach -c @shop.yml");
        assertThat(refused.code()).as("%s", refused).isEqualTo(8);
        assertThat(refused.err()).contains("the command was not started", "x-accept: [\"overlap:shop_db\"]");
        assertWork(0, 0);
    }

    @Test
    void theServicesThatAOneOffCommandDeploysRecordTheirInputs() throws IOException {
        write(
                "image: 'app:1', depends_on: [db]",
                "db: {image: 'app:1', environment: {KEY: '${KEY}'}, deploy: {update_config: {monitor: 1ms}}}");
        shop.name = "web";
        assertThat(shop.run("run --detach -c @shop.yml").code()).isZero();
        shop.name = "shop";

        assertThat(shop.revision().inputs()).containsKey("db");
    }

    private void write(String web, String other) throws IOException {
        shop.write("shop.yml", """
                name: shop
                services:
                  web: {x-drain: 0s, deploy: {update_config: {monitor: 1ms}}, %s}
                  %s
                volumes: {data: {}}
                """.formatted(web, other));
    }

    private void deploy() throws IOException {
        shop.passes(PROJECT);
        forgetWork();
    }

    private void forgetWork() throws IOException {
        shop.write("builds", "");
        uploads.set(0);
    }

    private void assertWork(int builds, int uploaded) throws IOException {
        assertThat(Files.readAllLines(directory.resolve("builds"))).hasSize(builds);
        assertThat(uploads).hasValue(uploaded);
    }

    private Optional<RegistryImage> lookUp(String image) throws RuntimeFailure {
        if (image.startsWith("private") || (image.equals("db:1") && !databaseExists)) {
            throw new RuntimeFailure(RuntimeFailure.Kind.NOT_FOUND, "no such image");
        }
        return Optional.of(new RegistryImage("sha256:" + "a".repeat(64), List.of()))
                .filter(_ -> image.equals("db:1"));
    }

    /** Records each image, and needs none of its blobs. */
    private final class ImageStore extends ImagesGrpc.ImagesImplBase {
        @Override
        public void findBlobs(FindBlobsRequest request, StreamObserver<FindBlobsReply> reply) {
            reply.onNext(FindBlobsReply.getDefaultInstance());
            reply.onCompleted();
        }

        @Override
        public void commitImage(CommitImageRequest request, StreamObserver<CommitImageReply> reply) {
            uploads.incrementAndGet();
            String config = request.getVariants(0).getConfig();
            String reference =
                    StoredReference.of(request.getName(), config).orElseThrow().text();
            var variant = new StoredImage.Variant(
                    NodePlatforms.parse("linux/amd64"), new StoredImage.Blob(config, 1), List.of());
            Instant now = Instant.now();
            shop.cluster.commitElsewhere(new Change.PutImage(new StoredImage(
                    request.getStack(),
                    request.getName(),
                    reference,
                    List.of(variant),
                    false,
                    now,
                    Optional.of(now.plus(Duration.ofHours(1))))));
            reply.onNext(CommitImageReply.newBuilder().setReference(reference).build());
            reply.onCompleted();
        }
    }
}
