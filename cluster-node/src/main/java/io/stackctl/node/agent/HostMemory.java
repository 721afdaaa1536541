package io.stackctl.node.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The memory of this node, in bytes. {@code available} includes the caches that the kernel can drop. Both are 0 if unknown. */
record HostMemory(long total, long available) {
    /** A node that is itself a container is bound by the limit of its cgroup, which {@code /proc/meminfo} does not show. */
    static HostMemory read(Path root) {
        String info = text(root.resolve("proc/meminfo"));
        return new HostMemory(
                        number(info, "MemTotal:").orElse(0) * 1024,
                        number(info, "MemAvailable:").orElse(0) * 1024)
                .within(root.resolve("sys/fs/cgroup"), "memory.max", "memory.current", "")
                .within(
                        root.resolve("sys/fs/cgroup/memory"),
                        "memory.limit_in_bytes",
                        "memory.usage_in_bytes",
                        "total_");
    }

    private HostMemory within(Path cgroup, String limitFile, String usageFile, String statPrefix) {
        long limit = number(text(cgroup.resolve(limitFile)), "").orElse(total);
        if (limit >= total) {
            return this;
        }
        String stat = text(cgroup.resolve("memory.stat"));
        long cache = number(stat, statPrefix + "inactive_file ").orElse(0)
                + number(stat, statPrefix + "active_file ").orElse(0);
        long used = number(text(cgroup.resolve(usageFile)), "").orElse(limit) - cache;
        return new HostMemory(limit, Math.clamp(limit - used, 0, available));
    }

    /** Empty for a number that is too long, which means that there is no limit. */
    private static OptionalLong number(String text, String prefix) {
        var found = Pattern.compile("(?m)^" + prefix + " *(\\d{1,18})\\b").matcher(text);
        return found.find() ? OptionalLong.of(Long.parseLong(found.group(1))) : OptionalLong.empty();
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException _) {
            return "";
        }
    }
}
