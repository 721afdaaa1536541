package io.stackctl.cli.binds;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.ArchiveLimits;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectBindsTest {
    @TempDir
    private Path root;

    private TestProject project;

    @BeforeEach
    void createProject() throws IOException {
        project = new TestProject(Files.createDirectory(root.resolve("project")));
    }

    private static ContainerSpec container(ProjectBinds.Result result, int service) {
        return result.stack().orElseThrow().services().get(service).container();
    }

    private static List<ArchiveEntry> entries(ProjectBinds.Result result) throws InvalidArchive {
        assertThat(result.diagnostics().errors()).isEmpty();
        return Manifest.read(result.archives().firstEntry().getValue().toArray())
                .entries();
    }

    private static void assertRefused(ProjectBinds.Result result, String message) {
        assertThat(result.stack()).isEmpty();
        assertThat(result.diagnostics().errors()).singleElement().satisfies(error -> {
            assertThat(error.message()).contains(message);
            assertThat(error.span().orElseThrow().line()).isEqualTo(2);
            assertThat(error.label()).isPresent();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # files | .gitignore | mount | outcome
            | | ./data:/data | volume shop_dir.data (no local files to upload)
            | | ./certs:/certs:ro | volume shop_dir.certs (no local files to upload)
            | | ../shared/db:/db | volume shop_dir.shared.db-
            | | ~/notes:/notes | volume shop_dir.notes-
            a/b/.gitkeep | | ./a/b:/data | volume shop_dir.a.b (no local files to upload)
            data/PG_VERSION | data/ | ./data:/data | volume shop_dir.data (ignored by git)
            data/x data/.gitkeep | data/x | ./data:/data | volume shop_dir.data (its contents are ignored by git)
            nginx.conf | | ./nginx.conf:/etc/nginx/nginx.conf | (keeps what tasks write); uploaded (1 file
            | | ./acme.json:/etc/traefik/acme.json | (keeps what tasks write); no content is sent
            | | ./graph.db:/data | (no local files to upload)
            state.json | | ./state.json:/app/state.json | (keeps what tasks write); uploaded (1 file
            x | | {type: bind, source: ./x, target: /x, x-bind: data} | x in volume shop_dir.x (keeps what tasks write); no content
            acme.json | | {type: bind, source: ./acme.json, target: /x, x-bind: sync} | (keeps what tasks write); uploaded (1 file
            app.env | *.env | ./app.env:/app/.env | uploaded (1 file
            dist/a dist/b | dist | ./dist:/site:ro | uploaded (2 files
            dist/a | dist/* | ./dist:/site:ro | uploaded (1 file
            db/init.sql | | ./db:/docker-entrypoint-initdb.d | uploaded
            boards/a.json | | ./boards:/var/lib/grafana/dashboards | uploaded
            zones/example.db | | ./zones:/zones | uploaded
            app/a app/.env | .env | ./app:/app | left out: ./app/.env
            ../conf/a | | ../conf:/conf:ro | uploaded
            data/x | | {type: bind, source: ./data, target: /data, x-bind: upload} | uploaded
            conf/a | | ./conf:/etc/app | volume shop_dir.conf (keeps what tasks write); uploaded (1 file
            data/x | | {type: bind, source: ./data, target: /data, x-bind: sync} | volume shop_dir.data (keeps what tasks write)
            data/x | | {type: bind, source: ./data, target: /data, x-bind: data} | volume shop_dir.data (x-bind: data)
            | | /var/run/docker.sock:/var/run/docker.sock | path on the node
            | | /:/host | path on the node
            | | /srv/example/data:/data | data directory on the node
            | | {type: bind, source: /srv/example, target: /data} | path on the node
            | | {type: bind, source: /srv/example, target: /data, x-bind: data} | data directory on the node
            | | {type: bind, source: /srv/example, target: /data, x-bind: node, bind: {create_host_path: true}} | path on the node
            """)
    void eachBindIsListedWithItsOutcome(ArgumentsAccessor row) throws IOException {
        assertThat(resolve(row).listing()).singleElement().asString().contains(row.getString(3));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # files | .gitignore | mount | error
            pg/PG_VERSION | | ./pg:/pg | it contains `PG_VERSION`
            pg/PG_VERSION | pg | ./pg:/pg:ro | it contains `PG_VERSION`
            seed/x | | ./seed:/var/lib/mysql | writable at /var/lib/mysql
            uploads/x | | ./uploads:/srv/files | named like a data directory
            uploads/x | uploads | ./uploads:/srv/files:ro | ignored by git and named like a data directory
            acme.json | | ./acme.json:/acme.json | looks like a program's state
            ../home/.ssh/id | | ~/.ssh:/keys:ro | in your home directory
            | | ./nginx.conf:/etc/nginx/nginx.conf | `./nginx.conf` does not exist
            | | {type: bind, source: ./x, target: /x, bind: {create_host_path: false}} | does not exist
            | | {type: bind, source: ./x, target: /x, x-bind: upload} | does not exist
            | | {type: bind, source: ./x, target: /x, x-bind: node} | needs an absolute source
            ../x | | {type: bind, source: ROOT/x, target: /x, x-bind: data} | needs a directory
            """)
    void aDoubtfulBindIsRefusedAtItsLine(ArgumentsAccessor row) throws IOException {
        assertRefused(resolve(row), row.getString(3));
    }

    private ProjectBinds.Result resolve(ArgumentsAccessor row) throws IOException {
        for (var name : Optional.ofNullable(row.getString(0))
                .map(names -> List.of(names.split(" ", -1)))
                .orElse(List.of())) {
            project.write(name, "x");
        }
        project.write(".gitignore", Optional.ofNullable(row.getString(1)).orElse(""));
        return project.resolve(
                row.getString(2).startsWith("{")
                        ? row.getString(2).replace("ROOT", root.toString())
                        : "'" + row.getString(2) + "'");
    }

    @Test
    void aConcurrentBindCoversTheVolumesThatItBringsAlong() throws IOException {
        project.write("app/code", "x");

        var result = project.resolve(
                "{type: bind, source: ./app, target: /app, x-concurrent: true}", "./app/uploads:/uploads");

        List<ServiceSpec> services = result.stack().orElseThrow().services();
        assertThat(Mounts.of(services.getFirst()))
                .anyMatch(mount -> mount.target().equals("/app/uploads"))
                .allMatch(mount -> mount.concurrent());
        assertThat(Mounts.of(services.getLast())).singleElement().matches(mount -> !mount.concurrent());
    }

    @Test
    void aTrackedFileDoesNotTurnADataDirectoryIntoAnUpload() throws Exception {
        project.write("uploads/default.png", "x");
        project.run("git", "init", "-q");
        project.run("git", "add", "uploads");

        assertRefused(project.resolve("./uploads:/var/www/html/files"), "named like a data directory");
    }

    @Test
    void aBindOfAnOuterDirectoryKeepsTheLocationOfTheInnerOne() {
        var services = project.resolve("/srv/app/db:/db", "/srv/app:/src")
                .stack()
                .orElseThrow()
                .services();

        assertThat(DataDirectory.of(services.getFirst()))
                .extracting(DataDirectory::path)
                .containsExactlyInAnyOrder("/srv/app", "/srv/app/db");
    }

    @Test
    void aWritableDirectoryOfARepositoryIsUploadedOnlyOnceGitTracksIt() throws Exception {
        project.write("config/settings", "x");
        project.write("other", "x");
        project.run("git", "init", "-q");
        project.run("git", "add", "other");
        assertRefused(project.resolve("./config:/config"), "git neither tracks nor ignores");

        project.run("git", "add", "config");
        assertThat(entries(project.resolve("./config:/config"))).hasSize(2);
    }

    @Test
    void theArchiveDependsOnlyOnNamesModesAndContents() throws IOException {
        var other = new TestProject(root.resolve("elsewhere"));
        project.write("conf/a", "1");
        project.write("conf/b", "2");
        other.write("conf/b", "2");
        Files.setLastModifiedTime(other.write("conf/a", "1"), FileTime.fromMillis(0));
        var first = project.resolve("./conf:/conf:ro");

        assertThat(other.resolve("./conf:/conf:ro")).isEqualTo(first);
        assertThat(other.resolve(other.directory() + "/conf:/conf:ro").stack()).isEqualTo(first.stack());

        Files.setAttribute(other.directory().resolve("conf/a"), "unix:mode", 0700);
        assertThat(other.resolve("./conf:/conf:ro").stack()).isNotEqualTo(first.stack());
    }

    @Test
    void theUmaskOfACheckoutDoesNotChangeTheArchive() throws Exception {
        project.write("conf/a", "1");
        project.run("git", "init", "-q");
        project.run("git", "add", "conf");
        project.run("chmod", "-R", "go-w", "conf");
        var first = project.resolve("./conf:/conf:ro");

        project.run("chmod", "-R", "go+w", "conf");

        assertThat(project.resolve("./conf:/conf:ro")).isEqualTo(first);
    }

    @Test
    void aPathThroughALinkToTheProjectIsPartOfIt() throws IOException {
        project.write("conf/a", "1");
        var link = Files.createSymbolicLink(root.resolve("current"), project.directory());

        assertThat(project.resolve(link + "/conf:/conf:ro").stack())
                .isEqualTo(project.resolve("./conf:/conf:ro").stack());
    }

    @Test
    void anUploadIsAConfigThatKeepsTheMountsAccessAndOwner() throws IOException {
        project.write("conf/a", "1");

        var result = project.resolve(
                "./conf:/a:ro", "{type: bind, source: ./conf, target: /b, x-bind: upload, x-owner: '70:71'}");

        assertThat(result.archives()).containsOnlyKeys("shop_files.conf");
        assertThat(container(result, 0).mounts()).isEmpty();
        assertThat(container(result, 0).configs())
                .containsExactly(new FileReference(
                        "shop_files.conf", Optional.empty(), "/a", "0", "0", ArchiveConfigs.READ_ONLY));
        assertThat(container(result, 1).configs())
                .containsExactly(new FileReference(
                        "shop_files.conf", Optional.empty(), "/b", "70", "71", ArchiveConfigs.WRITABLE));
    }

    @Test
    void dataInsideAnUploadIsLeftOutAndMountedThere() throws Exception {
        project.write("index.html", "x");
        project.write("uploads/photo", "x");
        project.write(".git/config", "x");

        var result = project.resolve(
                "'.:/site:ro', /site/cache", "{type: bind, source: ./uploads, target: /uploads, x-bind: data}");

        assertThat(entries(result))
                .extracting(ArchiveEntry::path)
                .containsExactly(".", "./cache", "./index.html", "./uploads");
        assertThat(container(result, 0).mounts())
                .filteredOn(mount -> mount.target().equals("/site/uploads"))
                .singleElement()
                .isInstanceOfSatisfying(MountSpec.Volume.class, volume -> {
                    assertThat(volume.name()).contains("shop_dir.uploads");
                    assertThat(volume.readOnly()).isTrue();
                });
    }

    @Test
    void aReaderGetsTheVolumeOfTheWriterWithAWarningAboutLocalFiles() throws IOException {
        project.write("data/x", "x");
        project.write(".gitignore", "data");

        var result = project.resolve("./data:/in:ro", "./data:/out");

        assertThat(result.archives()).isEmpty();
        assertThat(result.listing()).hasSize(2).allMatch(line -> line.contains("volume shop_dir.data"));
        assertThat(result.diagnostics().all()).extracting(Diagnostic::code).containsExactly(Code.FILES_NOT_UPLOADED);
    }

    @Test
    void servicesWithinOneAbsoluteDirectoryShareItsLocation() {
        var services = project.resolve("/srv/example:/all", "/srv/example/tv/:/tv:ro", "/srv/example-2:/x:ro")
                .stack()
                .orElseThrow()
                .services();

        assertThat(services)
                .extracting(DataDirectory::of)
                .containsExactly(
                        List.of(new DataDirectory("shop_path.srv.example", "/srv/example", false)),
                        List.of(new DataDirectory("shop_path.srv.example", "/srv/example", true)),
                        List.of());
        assertThat(services.getFirst().container().mounts())
                .containsExactly(new MountSpec.Bind("/srv/example", "/all", false, Optional.empty(), true));
    }

    @Test
    void similarPathsGetDifferentVolumes() {
        var mounts = container(project.resolve("./a/b:/1, ./a.b:/2, './a b:/3', ../a/b:/4"), 0)
                .mounts();

        assertThat(mounts)
                .extracting(mount -> ((MountSpec.Volume) mount).name())
                .doesNotHaveDuplicates()
                .hasSize(4);
    }

    @Test
    void aLinkIsKeptWithinTheBindAndReplacedWithinTheProject() throws Exception {
        project.write("conf/available/site", "x");
        project.write("shared/common", "abc");
        project.link("conf/enabled/site", "../available/site");
        project.link("conf/common", "../shared/common");

        assertThat(entries(project.resolve("./conf:/conf:ro")))
                .contains(new ArchiveEntry.Link("./enabled/site", "../available/site"))
                .anyMatch(entry -> entry instanceof ArchiveEntry.Regular file
                        && file.path().equals("./common")
                        && file.size() == 3);
    }

    @ParameterizedTest
    @CsvSource({
        "conf/link, ../../outside/file, leaves the project",
        "conf/link, ROOT/outside/file, leaves the project",
        "conf, ../outside, leaves the project",
        "conf/link, ../nothing, does not point to a file",
        "conf/link, .., leads to a directory that contains it"
    })
    void aLinkThatCannotBeUploadedIsRefused(String link, String target, String message) throws IOException {
        project.write("../outside/file", "x");
        project.link(link, target.replace("ROOT", root.toString()));

        assertRefused(project.resolve("./conf:/conf:ro"), message);
    }

    @Test
    void aSpecialFileIsRefused() throws Exception {
        project.write("conf/a", "x");
        project.run("mkfifo", "conf/pipe");

        assertRefused(project.resolve("./conf:/conf:ro"), "`./conf/pipe` is a device, socket or pipe");
        assertRefused(project.resolve("./conf/pipe:/pipe"), "`./conf/pipe` is a device, socket or pipe");
    }

    @Test
    void anUploadAboveALimitIsRefused() throws IOException {
        try (var file = new RandomAccessFile(project.write("sparse", "").toFile(), "rw")) {
            file.setLength(ArchiveLimits.STORED_BYTES + 1L);
        }

        assertRefused(project.resolve("./sparse:/x:ro"), "larger than 256 MiB");
    }

    @Test
    void theLargestUploadsMoveToTheImageStoreUntilTheRestFitsInTheDeploy() throws IOException {
        for (int mebibytes : List.of(1, 3, 4)) {
            var noise = new byte[mebibytes << 20];
            new Random(mebibytes).nextBytes(noise);
            Files.write(project.write("noise" + mebibytes, ""), noise);
        }

        assertThat(project.resolve("./noise1:/a:ro, ./noise4:/c:ro").largeUploads())
                .isEmpty();
        var result = project.resolve("./noise1:/a:ro, ./noise3:/b:ro, ./noise4:/c:ro");

        assertThat(result.largeUploads()).extracting(LargeUpload::name).containsExactly("./noise4");
        assertThat(result.listing().getLast()).contains("./noise4", "`cluster backup` omits");
        assertThat(result.archives().values()).allMatch(archive -> archive.size() < 4 << 20);
    }

    @Test
    void aDamagedGitIndexRefusesDirectoriesThatHaveFiles() throws IOException {
        project.write("conf/app.conf", "x");
        project.write(".git/HEAD", "");
        assertThat(project.resolve("./conf:/conf:ro").stack()).isPresent();

        project.write(".git/index", "DIRC");

        assertRefused(project.resolve("./conf:/conf:ro"), "is unreadable or damaged");
        assertThat(project.resolve("./conf/app.conf:/app.conf:ro", "./data:/data")
                        .stack())
                .isPresent();
    }
}
