package io.stackctl.road;

import io.stackctl.fixtures.engine.Commands;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.fixtures.lab.PackageLayer;
import java.util.List;

/** Builds an image from programs of Debian packages, their libraries and busybox, because tests have no registry. */
final class DebianImage {
    private DebianImage() {}

    /** Imports the image into the engine of every host. {@code programs}: absolute paths. */
    static void load(Lab lab, String image, PackageLayer packages, String... programs) {
        var first = lab.hosts().getFirst();
        var folder = first.folder().resolve(packages.name());
        var archive = first.folder().resolve(packages.name() + ".tar");
        first.run("mkdir -p '" + folder + "'\n"
                + packages.within(folder, """
mkdir -p /image/bin /image/etc /image/tmp
cp %1$s /image/bin/busybox
for applet in $(%1$s --list); do [ -e /image/bin/$applet ] || ln -s busybox /image/bin/$applet; done
for program in %2$s; do
  cp -L $program /image/bin/
  for library in $(ldd $program | grep -o '/[^ ]*'); do cp -L --parents $library /image; done
done
echo root:x:0:0::/:/bin/sh > /image/etc/passwd
echo root:x:0: > /image/etc/group
tar -C /image -cf '%3$s' .
""".formatted(
                                Commands.path("busybox", "busybox-static"), String.join(" ", programs), archive)));
        lab.onEach(host -> Commands.require(List.of(
                Commands.path("docker", "docker.io"),
                "-H",
                host.engine().address(),
                "import",
                archive.toString(),
                image)));
    }
}
