package io.stackctl.cli.binds;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.spec.project.ProjectLabels.OfTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which mounts a client without meaningful owners offers to the container's user. */
@Isolated("changes os.name")
class LocalAccessTest {
    private static final String MAC = "Mac OS X";
    private static final String MOUNTS = "./key:/key:ro, ./public:/public:ro, ./pages:/pages, ./data:/data,"
            + " {type: bind, source: ./cache, target: /cache, x-bind: upload},"
            + " {type: bind, source: ./key, target: /own-key, read_only: true, x-owner: '0'},"
            + " {type: bind, source: ./own, target: /own, x-owner: '70'}";

    @TempDir
    private Path root;

    private TestProject project;

    @BeforeEach
    void createProject() throws IOException {
        project = new TestProject(Files.createDirectory(root.resolve("project")));
        Files.setAttribute(project.write("key", "x"), "unix:mode", 0600);
        Files.setAttribute(project.write("public", "x"), "unix:mode", 0644);
        project.write("pages/start.txt", "x");
        project.write("cache/seed", "x");
    }

    @Test
    void aMacOffersWhatIsPrivateOrWritableUnlessTheFileNamesAnOwner() {
        assertThat(offered(resolveOn(MAC, DeployedBinds.NONE))).containsExactly("/cache", "/data", "/key", "/pages");
    }

    @Test
    void linuxOffersNothingAndDiffersOnlyInLabelsThatAreNoChange() {
        ServiceSpec linux = resolveOn("Linux", DeployedBinds.NONE);

        assertThat(offered(linux)).isEmpty();
        assertThat(ProjectLabels.withoutClientLabels(resolveOn(MAC, DeployedBinds.NONE)))
                .isEqualTo(ProjectLabels.withoutClientLabels(linux));
    }

    @Test
    void anAgentThatIgnoresTheOfferStillKeepsTheOwnerOfAVolume() {
        assertThat(OfTarget.LOCAL_OWNER.of(resolveOn(MAC, DeployedBinds.NONE), "/pages"))
                .contains("0:0");
    }

    @Test
    void anExistingVolumeIsNotOffered() {
        var mounted = new DeployedBinds(Map.of(), List.of(resolveOn("Linux", DeployedBinds.NONE)));
        var unused = new DeployedBinds(Map.of("shop_dir.data", Map.of()), List.of());

        assertThat(offered(resolveOn(MAC, mounted))).containsExactly("/cache", "/key");
        assertThat(offered(resolveOn(MAC, unused))).containsExactly("/cache", "/key", "/pages");
    }

    @Test
    void aVolumeStaysOfferedInLaterDeploys() {
        ServiceSpec first = resolveOn(MAC, DeployedBinds.NONE);
        var deployed = new DeployedBinds(Map.of("shop_dir.data", Map.of()), List.of(first));

        assertThat(resolveOn(MAC, deployed)).isEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({
        "Mac OS X, 15.2, apfs, true",
        "Linux, 6.6.87.2-microsoft-standard-WSL2, 9p, true",
        "Linux, 4.4.0-19041-Microsoft, drvfs, true",
        "Linux, 6.6.87.2-microsoft-standard-WSL2, ext4, false",
        "Linux, 6.12.0-amd64, 9p, false"
    })
    void ownersAreMaskedOnMacsAndWindowsDrives(String system, String kernel, String fileSystem, boolean masked) {
        assertThat(LocalAccess.masksOwner(system, kernel, () -> fileSystem)).isEqualTo(masked);
    }

    private ServiceSpec resolveOn(String system, DeployedBinds deployed) {
        String actual = System.setProperty("os.name", system);
        try {
            return project.resolve(deployed, MOUNTS)
                    .stack()
                    .orElseThrow()
                    .services()
                    .getFirst();
        } finally {
            System.setProperty("os.name", actual);
        }
    }

    private static List<String> offered(ServiceSpec service) {
        String prefix = OfTarget.CONTAINER_USER.key("");
        return service.labels().keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }
}
