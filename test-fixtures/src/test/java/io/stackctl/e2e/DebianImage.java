package io.stackctl.e2e;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.fixtures.lab.PackageLayer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Builds an image from programs of Debian packages, their libraries and busybox, because tests have no registry. */
final class DebianImage {
    private DebianImage() {}

    /** Imports the image into the engine of every host. {@code programs}: absolute paths. */
    static void load(Lab lab, String image, PackageLayer packages, String... programs) {
        load(lab, image, packages, "", List.of(programs));
    }

    /** As above. {@code moreFiles}: shell commands that add files below {@code /image}. */
    static void load(Lab lab, String image, PackageLayer packages, String moreFiles, List<String> programs) {
        var archive = archive(lab.hosts().getFirst(), packages, moreFiles, programs.toArray(String[]::new));
        lab.onEach(host -> importInto(host, archive, image, List.of()));
    }

    /** Imports the image into one host's engine. {@code moreFiles}: shell commands that add files below {@code /image}. */
    static void load(Host host, String image, PackageLayer packages, String moreFiles, String... programs) {
        importInto(host, archive(host, packages, moreFiles, programs), image, List.of());
    }

    /** Creates the image's file system on the host. The next call with the same packages overwrites it. */
    static Path archive(Host first, PackageLayer packages, String moreFiles, String... programs) {
        var directory = first.directory().resolve(packages.name());
        var archive = first.directory().resolve(packages.name() + ".tar");
        first.run("mkdir -p '" + directory + "'\n"
                + packages.within(directory, """
rm -rf /image
mkdir -p /image/bin /image/etc /image/tmp
cp %1$s /image/bin/busybox
for applet in $(%1$s --list); do [ -e /image/bin/$applet ] || ln -s busybox /image/bin/$applet; done
for program in %2$s; do
  cp -L $program /image/bin/
  for library in $(ldd $program | grep -o '/[^ ]*'); do cp -L --parents $library /image; done
done
echo root:x:0:0::/:/bin/sh > /image/etc/passwd
echo root:x:0: > /image/etc/group
%4$s
                tar -C /image -cf '%3$s' .
""".formatted(
                        Commands.path("busybox", "busybox-static"), String.join(" ", programs), archive, moreFiles)));
        return archive;
    }

    /** {@code instructions}: Dockerfile lines such as {@code CMD} and {@code VOLUME}. */
    static void importInto(Host host, Path archive, String image, List<String> instructions) {
        var command = new ArrayList<>(List.of(
                Commands.path("docker", "docker.io"), "-H", host.engine().address(), "import"));
        instructions.forEach(instruction -> command.addAll(List.of("--change", instruction)));
        command.addAll(List.of(archive.toString(), image));
        Commands.require(command, Duration.ofMinutes(3));
    }
}
