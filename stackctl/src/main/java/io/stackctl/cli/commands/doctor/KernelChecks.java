package io.stackctl.cli.commands.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Checks the kernel's features and the daemon's supervisor on this host. */
public final class KernelChecks {
    private final Path proc;
    private final Path sys;

    /** Reads procfs and sysfs at {@code proc} and {@code sys}. */
    public KernelChecks(Path proc, Path sys) {
        this.proc = proc;
        this.sys = sys;
    }

    /** Runs the checks. {@code daemonPid} is the PID of the local daemon. */
    public List<Finding> run(long daemonPid) {
        var findings = new ArrayList<Finding>();
        findings.add(
                Files.isDirectory(sys.resolve("fs/cgroup")) && !isEmpty(sys.resolve("fs/cgroup"))
                        ? Finding.ok("cgroups", "mounted at /sys/fs/cgroup")
                        : Finding.fail(
                                "cgroups",
                                "nothing is mounted at /sys/fs/cgroup",
                                "mount cgroup2 there; containers cannot start without it"));
        findings.add(
                read(proc.resolve("filesystems")).contains("\toverlay")
                        ? Finding.ok(
                                "overlay",
                                "the kernel supports the overlay file system, which Docker Engine uses for images")
                        : Finding.warn(
                                "overlay",
                                "the kernel does not list the overlay file system",
                                "run modprobe overlay; without it, Docker Engine copies whole images"));
        findings.add(module("bridge", "container networks"));
        findings.add(
                Files.isDirectory(proc.resolve("sys/net/netfilter"))
                                || module("nf_tables").level() == Finding.Level.OK
                                || module("ip_tables").level() == Finding.Level.OK
                        ? Finding.ok("packet filter", "nf_tables or ip_tables is available")
                        : Finding.warn(
                                "packet filter",
                                "neither nf_tables nor ip_tables is loaded",
                                "run modprobe nf_tables; containers need it for outbound traffic"));
        findings.add(forwarding());
        findings.add(supervisor(daemonPid));
        return List.copyOf(findings);
    }

    private Finding module(String name) {
        return module(name, "");
    }

    private Finding module(String name, String neededBy) {
        return Files.isDirectory(sys.resolve("module").resolve(name))
                ? Finding.ok(name, "loaded")
                : Finding.warn(
                        name, "the kernel module is not loaded", "run modprobe " + name + "; " + neededBy + " need it");
    }

    private Finding forwarding() {
        return read(proc.resolve("sys/net/ipv4/ip_forward")).strip().equals("1")
                ? Finding.ok("forwarding", "on")
                : Finding.warn(
                        "forwarding",
                        "net.ipv4.ip_forward is off",
                        "run sysctl net.ipv4.ip_forward=1; containers need it for outbound traffic, and Docker Engine "
                                + "sets it at startup");
    }

    /**
     * Recognizes systemd supervision by the invocation ID in the daemon's environment and the unit name in its cgroup.
     */
    private Finding supervisor(long daemonPid) {
        var environment = read(proc.resolve(Long.toString(daemonPid)).resolve("environ"));
        var cgroup = read(proc.resolve(Long.toString(daemonPid)).resolve("cgroup"));
        boolean supervised = environment.contains("INVOCATION_ID=") && cgroup.contains("stackd.service");
        return supervised
                ? Finding.ok("supervisor", "systemd restarts the daemon (stackd.service)")
                : Finding.warn(
                        "supervisor",
                        "process " + daemonPid + " is not managed by the stackd.service unit",
                        read(proc.resolve("1/comm")).strip().equals("systemd")
                                ? "install packaging/systemd/stackd.service; otherwise the daemon is not restarted after a "
                                        + "crash or reboot"
                                : "run stackd under a supervisor; otherwise the daemon is not restarted after a crash or reboot");
    }

    private static boolean isEmpty(Path directory) {
        try (var files = Files.list(directory)) {
            return files.findAny().isEmpty();
        } catch (IOException unreadable) {
            return true;
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, java.nio.charset.StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return "";
        }
    }
}
