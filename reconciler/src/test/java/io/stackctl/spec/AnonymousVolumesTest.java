package io.stackctl.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.plan.Specs;
import io.stackctl.volume.VolumeMount;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The names that a project's anonymous volumes get. */
class AnonymousVolumesTest {
    private static ServiceSpec service(MountSpec... mounts) {
        var spec = Specs.service("shop_db").withMode(new Mode.Replicated(2));
        return spec.withContainer(spec.container().withMounts(List.of(mounts)));
    }

    private static MountSpec volume(Optional<String> name, String target) {
        return new MountSpec.Volume(
                name, target, false, false, Optional.empty(), Immutable.emptyMap(), Optional.empty());
    }

    private static List<String> names(ServiceSpec spec) {
        return VolumeMount.of(spec).stream().map(VolumeMount::name).toList();
    }

    @Test
    void eachReplicaHasAVolumeForEachPathOfTheFileAndOfTheImage() {
        var plain = service(volume(Optional.empty(), "/store/"));
        var kept = AnonymousVolumes.withGeneration(plain, 1, List.of("/store", "/var/lib/mysql"));

        assertThat(names(plain)).isEmpty();
        assertThat(names(kept))
                .containsExactly(
                        "shop_db.1.store", "shop_db.1.var.lib.mysql", "shop_db.2.store", "shop_db.2.var.lib.mysql");
        assertThat(names(AnonymousVolumes.withGeneration(plain, 3, List.of())))
                .containsExactly("shop_db.1-v3.store", "shop_db.2-v3.store");
        assertThat(names(kept.withMode(new Mode.Global())))
                .containsExactly("shop_db.global.store", "shop_db.global.var.lib.mysql");
    }

    @Test
    void onlyAMountOfTheSamePathCoversAVolumeOfTheImage() {
        var spec = service(
                volume(Optional.of("shop_data"), "/var/lib"),
                new MountSpec.Tmpfs("/run/", false, 0, Optional.empty(), List.of()));

        assertThat(AnonymousVolumes.unmountedImagePaths(
                        spec, List.of("/var/lib", "/var/lib/mysql/", "/run", "/{{x", "/")))
                .containsExactly("/var/lib/mysql");
    }

    @Test
    void jobsAndOneOffTasksGetNewVolumes() {
        var kept = AnonymousVolumes.withGeneration(service(volume(Optional.empty(), "/store")), 1, List.of("/data"));

        assertThat(names(kept.withMode(new Mode.ReplicatedJob(1, 1)))).isEmpty();
        assertThat(names(RunOnce.like(kept, "shop_db-run", kept.container().command(), new Mode.Replicated(1))))
                .isEmpty();
    }

    @Test
    void everyPathHasAValidNameOfItsOwnFromWhichItCanBeRead() {
        var paths = List.of(
                "/a/b", "/a.b", "/a-b", "/a--2eb", "/a/.b", "/a./b", "/a-/b", "/a-", "/a b/ü$1", "/a-.b", "/a/-b");
        var names = names(AnonymousVolumes.withGeneration(service().withMode(new Mode.Replicated(1)), 2, paths));

        assertThat(names).hasSameSizeAs(paths).allMatch(name -> name.matches("[A-Za-z0-9_.-]+"));
        assertThat(names.stream()
                        .map(name -> AnonymousVolumeName.parse("shop_db", name).orElseThrow()))
                .containsExactlyInAnyOrderElementsOf(paths.stream()
                        .map(path -> new AnonymousVolumeName(2, Optional.of(path)))
                        .toList());
        assertThat(AnonymousVolumeName.parse("shop_d", names.getFirst())).isEmpty();
    }

    @Test
    void longPathsAreShortenedAndStayApart() {
        var parent = "/x".repeat(300);
        var names = names(AnonymousVolumes.withGeneration(service(), 1, List.of(parent + "/a", parent + "/b")));

        assertThat(names).hasSize(4).allMatch(name -> name.length() < 200);
        assertThat(AnonymousVolumeName.parse("shop_db", names.getFirst()))
                .contains(new AnonymousVolumeName(1, Optional.empty()));
    }
}
