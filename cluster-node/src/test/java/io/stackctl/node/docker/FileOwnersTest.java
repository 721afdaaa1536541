package io.stackctl.node.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.spec.FileReference;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.AssignedFile.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With {@code --userns-remap}, container user IDs map to different IDs on the host. */
class FileOwnersTest {
    private static final String REMAPPED = "{\"SecurityOptions\": [\"name=seccomp,profile=default\", \"name=userns\"],"
            + " \"DockerRootDir\": \"%s\"}";
    private static final List<String> USERS = List.of("ann:165536:65536", "dockremap:231072:1000", "");

    @Test
    void aContainersUserIsAnotherOnTheNode() throws Exception {
        var owners = read(REMAPPED.formatted("/var/lib/docker/231072.331072"));

        var file = owners.remap(List.of(file("999", "20"))).getFirst().reference();
        assertThat(file.uid()).isEqualTo("232071");
        assertThat(file.gid()).isEqualTo("331092");
    }

    @Test
    void aUserThatTheNamespaceDoesNotHaveIsRefused() throws Exception {
        var owners = read(REMAPPED.formatted("/var/lib/docker/231072.331072"));

        assertThatThrownBy(() -> owners.remap(List.of(file("1000", "0"))))
                .hasMessage(
                        "user 1000 of password is out of range on this node: its engine runs containers in a user namespace"
                                + " (--userns-remap) with only 1000 IDs");
        var named = List.of(file("www-data", "0"));
        assertThat(owners.remap(named).getFirst().reference().uid())
                .as("rejected with a specific error when the file is created")
                .isEqualTo("www-data");
    }

    @Test
    void anEngineThatDoesNotReportWhoItsRootIsRefusesTheFiles() {
        assertThatThrownBy(() -> read(REMAPPED.formatted("/var/lib/docker"))).hasMessageContaining("userns_mode: host");
    }

    @Test
    void otherEnginesShareTheUsersOfTheNode() throws Exception {
        var owners = read("{\"SecurityOptions\": [\"name=selinux\"], \"DockerRootDir\": \"/data/1.2\"}");

        assertThat(owners).isEqualTo(FileOwners.IDENTITY);
        var files = List.of(file("70000", "0"));
        assertThat(owners.remap(files)).isEqualTo(files);
    }

    private static FileOwners read(String info) throws Exception {
        return FileOwners.read(EngineHttp.JSON.readTree(info), USERS, List.of());
    }

    private static AssignedFile file(String uid, String gid) {
        return new AssignedFile(
                new ContentKey(Kind.SECRET, "s1"),
                new FileReference("password", Optional.empty(), "password", uid, gid, 0400));
    }
}
