package io.stackctl.cli.binds;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.ArchiveLimits;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.spec.project.ProjectLabels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sequences of deploys, in which the storage of a bind must not depend on what the client has at its path. */
class DeployedBindsTest {
    private static final String DATABASE_FILE = "{type: bind, source: ./app.db, target: /app.db, x-bind: data}";

    @TempDir
    private Path root;

    private TestProject project;
    private final Map<String, Map<String, String>> volumes = new TreeMap<>();
    private List<ServiceSpec> services = List.of();

    private ProjectBinds.Result last;

    @BeforeEach
    void createProject() throws IOException {
        project = new TestProject(Files.createDirectory(root.resolve("project")));
        last = resolve("");
    }

    private ProjectBinds.Result resolve(String... mounts) {
        return project.resolve(new DeployedBinds(volumes, services), mounts);
    }

    /** Returns the volume mounts as {@code SERVICE:TARGET=VOLUME[/SUBPATH]}. Repeating the deploy must change nothing. */
    private List<String> deploy(String... mounts) {
        last = resolve(mounts);
        assertThat(last.diagnostics().errors()).isEmpty();
        services = last.stack().orElseThrow().services();
        services.forEach(service -> ArchiveConfigs.projectVolumes(service.container())
                .forEach(mount -> volumes.putIfAbsent(mount.name().orElseThrow(), mount.labels())));
        assertThat(resolve(mounts).stack()).isEqualTo(last.stack());
        return services.stream()
                .flatMap(service -> ArchiveConfigs.projectVolumes(service.container()).stream()
                        .map(mount -> (service.name() + ":" + mount.target() + "="
                                        + mount.name().orElseThrow()
                                        + mount.subpath()
                                                .map(path -> "/" + path)
                                                .orElse(""))
                                .replace("shop_", "")))
                .toList();
    }

    private List<String> files(String config) throws InvalidArchive {
        return Manifest.read(Objects.requireNonNull(last.archives().get(config)).toArray()).entries().stream()
                .map(ArchiveEntry::path)
                .toList();
    }

    @Test
    void aDirectoryStaysItsVolumeWhileFilesComeAndGo() throws Exception {
        var first = deploy("./pages:/srv/pages");
        assertThat(first).containsExactly("s0:/srv/pages=dir.pages");

        var file = project.write("pages/start.txt", "x");
        assertThat(deploy("./pages:/srv/pages")).isEqualTo(first);
        assertThat(files("shop_files.pages")).containsExactly(".", "./start.txt");

        Files.delete(file);
        assertThat(deploy("./pages:/srv/pages")).isEqualTo(first);
        assertThat(files("shop_files.pages")).containsExactly(".");
    }

    @Test
    void localDataIsNotSentToAnExistingVolumeEvenAfterRemoval() throws IOException {
        var first = deploy("./db:/db", "./certs:/certs:ro");
        services = List.of();
        project.write("db/PG_VERSION", "17");
        project.write("certs/site.pem", "x");

        assertThat(deploy("./db:/db", "./certs:/certs:ro")).isEqualTo(first);
        assertThat(last.archives()).containsOnlyKeys("shop_files.certs");
        assertThat(last.diagnostics().all()).extracting(Diagnostic::code).containsExactly(Code.FILES_NOT_UPLOADED);
        assertThat(deploy("{type: bind, source: ./certs, target: /certs, x-bind: upload}"))
                .isEmpty();
    }

    @Test
    void aStateFileKeepsItsVolumeAndLocalContentIsNeverSent() throws IOException {
        assertThat(deploy(DATABASE_FILE)).singleElement().asString().endsWith("/app.db");
        var first = last.stack();

        project.write("app.db", "SQLite format 3 with test data");
        assertThat(resolve("./app.db:/app.db").stack()).isEqualTo(first);

        services = List.of();
        volumes.replaceAll((_, _) -> Map.of());
        assertThat(resolve("./app.db:/app.db").stack()).isEqualTo(first);
        assertThat(resolve("./app.db:/app.db").listing()).anyMatch(line -> line.contains("-wal"));
    }

    @Test
    void aLocalDatabaseOfAnyFormatNeverReplacesTheVolumesButAZoneFileDoes() throws IOException {
        deploy(DATABASE_FILE);
        var first = last.stack();

        project.write("app.db", "\0\0\0\0 pages of a key-value store");
        assertThat(resolve("./app.db:/app.db").stack()).isEqualTo(first);

        project.write("app.db", "www IN A 192.0.2.1");
        assertThat(resolve("./app.db:/app.db").listing()).anyMatch(line -> line.contains("uploaded (1 file"));
    }

    @Test
    void aLargeUploadWithIgnoredFilesIsKeptOnlyAsAWhole() throws IOException {
        var noise = new byte[ArchiveLimits.STACK_BYTES + 1];
        new Random(1).nextBytes(noise);
        project.write(".gitignore", "*.bin");
        var model = Files.write(project.write("models/a.bin", ""), noise);
        var first = project.resolve("./models:/models:ro");
        var stack = first.stack().orElseThrow();
        var deployed = new DeployedBinds(
                Map.of(),
                stack.services(),
                stack.configs(),
                (name, _) -> Optional.ofNullable(first.archives().get(name)));
        assertThat(first.largeUploads()).hasSize(1);

        Files.delete(model);
        assertThat(project.resolve(deployed, "./models:/models:ro")
                        .stack()
                        .orElseThrow()
                        .configs())
                .isEqualTo(stack.configs());

        project.write("models/index.txt", "new");
        assertThat(project.resolve(deployed, "./models:/models:ro")
                        .diagnostics()
                        .errors())
                .singleElement()
                .asString()
                .contains("large upload");
    }

    @Test
    void anUploadThatIsMissingHereDoesNotBecomeAnEmptyFile() throws IOException {
        var zone = project.write("zone.db", "www IN A 192.0.2.1");
        assertThat(deploy("{type: bind, source: ./zone.db, target: /etc/zone.db, x-bind: upload}"))
                .isEmpty();

        Files.delete(zone);
        assertThat(resolve("./zone.db:/etc/zone.db").diagnostics().errors()).hasSize(1);
    }

    @Test
    void aDirectoryNamedLikeADatabaseStaysOneWhenItsLabelsAreUnknown() throws IOException {
        var mounts = deploy("./graph.db:/data");

        services = List.of();
        volumes.replaceAll((_, _) -> Map.of());
        assertThat(deploy("./graph.db:/data")).isEqualTo(mounts);
    }

    @Test
    void aFileKeepsItsVolumeWhenItIsSharedMissingOrInsideAnotherBind() throws Exception {
        var file = project.write("app/state", "x");
        project.write("app/code", "x");
        assertThat(deploy("./app/state:/state")).containsExactly("s0:/state=dir.app.state/state");
        assertThat(files("shop_files.app.state")).containsExactly(".", "./state");

        Files.delete(file);
        assertThat(deploy("./app/state:/a", "./app/state:/b:ro"))
                .containsExactly("s0:/a=dir.app.state/state", "s1:/b=dir.app.state/state");
        assertThat(deploy("./app:/app")).contains("s0:/app/state=dir.app.state/state");

        Files.createDirectory(file);
        assertThat(resolve("./app/state:/state").diagnostics().errors())
                .extracting(Diagnostic::message)
                .containsExactly("`./app/state` is a directory here, but an earlier deploy stored it as a file");
    }

    @Test
    void aFileSpreadsUntilItIsSynced() throws IOException {
        project.write("settings", "x");

        assertThat(deploy("./settings:/a", "./settings:/b:ro"))
                .containsExactly("s0:/a=dir.settings/settings", "s1:/b=dir.settings/settings");
        assertThat(perNode()).containsExactly(true, true);
        assertThat(last.listing()).hasSize(2).allMatch(line -> line.contains("different nodes have separate copies"));

        services = List.of();
        deploy("./settings:/a");
        assertThat(perNode()).as("for one task, after a removal").containsExactly(true);

        assertThat(deploy("{type: bind, source: ./settings, target: /a, x-bind: sync}"))
                .containsExactly("s0:/a=dir.settings/settings");
        assertThat(perNode()).containsExactly(false);

        deploy("./settings:/a", "./settings:/b");
        assertThat(perNode()).containsExactly(false, false);
    }

    @Test
    void aFileThatAnEarlierVersionSpreadKeepsItsMountAndIsNeverSentEmpty() throws IOException {
        var file = project.write("conf/settings", "x");
        project.write("conf/other", "x");
        deploy("./conf/settings:/a", "./conf/settings:/b");

        services = services.stream().map(DeployedBindsTest::withFormerLabels).toList();
        assertThat(resolve("./conf/settings:/a", "./conf/settings:/b")
                        .stack()
                        .orElseThrow()
                        .services())
                .isEqualTo(services);

        var outer = resolve("./conf:/conf:ro");
        assertThat(outer.stack().orElseThrow().services())
                .allSatisfy(service -> assertThat(service.container().mounts()).isEmpty());
        assertThat(outer.listing()).anyMatch(line -> line.contains("what tasks wrote to ./conf/settings stays in"));

        Files.delete(file);
        assertThat(resolve("./conf/settings:/a").diagnostics().errors())
                .extracting(Diagnostic::message)
                .containsExactly("`./conf/settings` does not exist");
    }

    @Test
    void aWritableUploadOfAFileGetsACopyOnEachNode() throws IOException {
        project.write("users.json", "{}");
        assertThat(deploy("{type: bind, source: ./users.json, target: /data/users.json, x-bind: upload}"))
                .isEmpty();

        deploy("./users.json:/data/users.json");

        assertThat(perNode()).containsExactly(true);
    }

    @Test
    void usersWhoShareAFileAreEachNamedForTheNode() throws IOException {
        project.write("tls.key", "x");
        var mount = "{type: bind, source: ./tls.key, target: /key, x-owner: '%d', read_only: %b}";

        assertThat(deploy(mount.formatted(1000, false), mount.formatted(2000, false)))
                .hasSize(2);
        assertThat(admittedUsers()).containsExactly("1000", "2000");
        assertThat(deploy(mount.formatted(0, false), mount.formatted(2000, true)))
                .hasSize(2);
        assertThat(admittedUsers()).contains("2000");
        assertThat(deploy(mount.formatted(0, false), mount.formatted(2000, false)))
                .hasSize(2);
        assertThat(admittedUsers()).isEmpty();
    }

    @Test
    void aFileThatStartsEmptyHasOneCopy() throws IOException {
        project.write("settings", "");

        deploy("./settings:/a, ./acme.json:/acme.json", "./settings:/b");

        assertThat(perNode()).containsExactly(false, false, false);
    }

    private List<Boolean> perNode() {
        return services.stream()
                .flatMap(service -> ArchiveConfigs.projectVolumes(service.container()).stream())
                .map(MountSpec.Volume::spreads)
                .toList();
    }

    private List<String> admittedUsers() {
        return services.stream()
                .flatMap(service -> ProjectLabels.OfTarget.OWNER.of(service, "/key").stream())
                .toList();
    }

    private static ServiceSpec withFormerLabels(ServiceSpec service) {
        var mount = (MountSpec.Volume) service.container().mounts().getFirst();
        var labels = new TreeMap<>(mount.labels());
        labels.put(MountSpec.Volume.SHARED_LABEL, "true");
        labels.put(MountSpec.Volume.DISPOSABLE_LABEL, "true");
        return service.withContainer(service.container()
                .withMounts(List.of(new MountSpec.Volume(
                        mount.name(),
                        mount.target(),
                        mount.readOnly(),
                        mount.noCopy(),
                        mount.subpath(),
                        labels,
                        mount.driver()))));
    }

    @Test
    void aClientThatLacksAnUploadOrHasAFileForAVolumeIsRefused() throws IOException {
        var file = project.write("conf/a", "x");
        deploy("./conf:/conf:ro", "./store:/store");
        Files.delete(file);
        Files.delete(file.getParent());
        project.write("store", "x");

        assertThat(resolve("./conf:/conf:ro", "./store:/store").diagnostics().errors())
                .extracting(Diagnostic::message)
                .containsExactlyInAnyOrder(
                        "`./conf` does not exist", "`./store` is a file here, but an earlier deploy made it a volume");
    }

    @Test
    void aBindInsideAnExistingVolumeIsPartOfIt() throws Exception {
        deploy("./data:/data");

        assertThat(deploy("./data:/data", "./data/uploads:/uploads:ro"))
                .containsExactly("s0:/data=dir.data", "s1:/uploads=dir.data/uploads");

        services = List.of();
        volumes.replaceAll((_, _) -> Map.of());
        project.write("data/unbound", "x");
        project.write("data/a/themes/plain", "x");
        assertThat(deploy("./data/a/themes:/themes")).containsExactly("s0:/themes=dir.data/a/themes");
        assertThat(files("shop_files.data")).containsExactly(".", "./a", "./a/themes", "./a/themes/plain");
    }

    @Test
    void aBindAroundAnExistingVolumeShowsItWithoutABindOfItsOwn() throws Exception {
        project.write("app/settings/a", "x");
        deploy("./app/settings:/etc/app, ./app/uploads:/uploads");
        services = List.of();
        project.write("app/main", "x");

        assertThat(deploy("./app:/app"))
                .containsExactly(
                        "s0:/app=dir.app", "s0:/app/settings=dir.app.settings", "s0:/app/uploads=dir.app.uploads");
        assertThat(files("shop_files.app")).containsExactly(".", "./main");
        assertThat(files("shop_files.app.settings")).containsExactly(".", "./a");
    }

    @Test
    void newWritablePathsShareTheVolumeAroundThemAndOneOwner() throws IOException {
        project.write("app/settings/a", "x");
        project.write("app/static/a", "x");
        project.write("app/options.ini", "x");

        assertThat(deploy(
                        "./app:/app, ./app/options.ini:/options.ini",
                        "{type: bind, source: ./app/settings, target: /etc/app, x-owner: '70:71'}",
                        "./app/static:/static:ro"))
                .containsExactly(
                        "s0:/app=dir.app", "s0:/options.ini=dir.app/options.ini", "s1:/etc/app=dir.app/settings");
        assertThat(services.stream().limit(2).flatMap(service -> service.container().configs().stream()))
                .extracting(FileReference::uid)
                .containsExactly("70", "70", "70");
    }

    @Test
    void ignoredFilesNeverReachAnExistingVolume() throws IOException {
        deploy("./store:/store");
        project.write("store/images/local", "x");
        project.write(".gitignore", "store/*");

        assertThat(resolve("./store:/store", "./store/images:/images:ro")
                        .diagnostics()
                        .errors())
                .extracting(Diagnostic::code)
                .containsExactly(Code.UNCLEAR_BIND);

        project.write(".gitignore", "store");
        assertThat(deploy("./store:/store", "./store/images:/images:ro")).contains("s1:/images=dir.store/images");
        assertThat(last.archives()).isEmpty();
    }

    @Test
    void aWritableUploadBecomesAVolumeWithANote() throws IOException {
        project.write("settings/a", "x");
        assertThat(deploy("{type: bind, source: ./settings, target: /etc/app, x-bind: upload}"))
                .isEmpty();

        assertThat(deploy("./settings:/etc/app")).containsExactly("s0:/etc/app=dir.settings");
        assertThat(last.listing()).singleElement().asString().contains("carried over");
    }

    @Test
    void anUnusedVolumeThatMayHideDataInTheVolumeAroundItIsAnnounced() {
        volumes.put("shop_dir.data", Map.of());
        volumes.put("shop_dir.data.db", Map.of());

        assertThat(deploy("./data:/data")).contains("s0:/data/db=dir.data.db");
        assertThat(last.listing().getLast())
                .startsWith(
                        "WARNING: volume shop_dir.data.db is mounted at ./data/db and hides any files that volume shop_dir.data");
        assertThat(resolve("./data:/data").notes().json()).hasSize(1);
    }

    @Test
    void ignoredReadOnlyPathsInAVolumeAreUploadedAgainAfterRemoval() throws IOException {
        project.write(".gitignore", "data\ndist");
        project.write("data/app.conf", "x");
        project.write("data/rules/a", "x");
        project.write("dist/index.html", "x");
        var mounts = "./data:/data, ./data/app.conf:/app.conf:ro, ./data/rules:/rules:ro, .:/app, ./dist:/site:ro";
        deploy(mounts);
        var first = last;
        assertThat(first.archives()).containsKey("shop_files.dist");

        services = List.of();
        deploy(mounts);
        assertThat(last.stack()).isEqualTo(first.stack());
    }

    @Test
    void aNewDatabaseFileNeedsAPlaceForItsJournal() throws IOException {
        project.write("empty.sqlite", "");
        project.write("full.db", "SQLite format 3 with test data");
        for (String mount : List.of("./missing.db:/a.db", "./empty.sqlite:/a.db", "./full.db:/a.db")) {
            assertThat(resolve(mount).diagnostics().errors()).singleElement().satisfies(error -> {
                assertThat(error.code()).isEqualTo(Code.UNCLEAR_BIND);
                assertThat(error.message()).contains("-wal");
            });
        }

        for (String mounts : List.of("./full.db:/a.db:ro", "./data:/data, ./missing.db:/data/a.db", DATABASE_FILE)) {
            assertThat(resolve(mounts).diagnostics().errors()).isEmpty();
            assertThat(resolve(mounts).listing()).noneMatch(line -> line.contains("-wal"));
        }
    }

    @Test
    void neitherItsNameNorItsTargetKeepsAFileFromSpreading() throws IOException {
        project.write("app.env", "A=1");
        project.write("settings.json", "{}");
        for (String mount : List.of(
                "./app.env:/data/app.env",
                "./settings.json:/app/settings.json",
                "./settings.json:/data/settings.json")) {
            deploy(mount, mount);
            assertThat(perNode()).containsExactly(true, true);
        }
    }
}
