package io.stackctl.spec.backup;

import java.util.ArrayList;
import java.util.List;

/** The value of one backup label. Any Docker client can set a label, so a stored spec may have an invalid one. */
public sealed interface PolicyLabel {
    record Valid(BackupPolicy policy) implements PolicyLabel {}

    /** Excludes a volume from all backups. */
    record Off() implements PolicyLabel {}

    record Invalid(String error) implements PolicyLabel {}

    static PolicyLabel parseForVolume(String text) {
        if (text.equals(BackupPolicy.OFF)) {
            return new Off();
        }
        PolicyLabel label = parse(text);
        if (label instanceof Valid(BackupPolicy policy) && !policy.command().isBlank()) {
            return new Invalid("a volume has no command");
        }
        return label;
    }

    static PolicyLabel parseForDump(String text) {
        PolicyLabel label = parse(text);
        if (label instanceof Valid(BackupPolicy policy) && policy.command().isBlank()) {
            return new Invalid("a dump needs a command");
        }
        return label;
    }

    /** The distinct policies of the valid labels. */
    static List<BackupPolicy> policies(List<PolicyLabel> labels) {
        List<BackupPolicy> policies = new ArrayList<>();
        for (PolicyLabel label : labels) {
            if (label instanceof Valid(BackupPolicy policy) && !policies.contains(policy)) {
                policies.add(policy);
            }
        }
        return policies;
    }

    private static PolicyLabel parse(String text) {
        try {
            return new Valid(BackupPolicy.parse(text));
        } catch (IllegalArgumentException invalid) {
            return new Invalid(String.valueOf(invalid.getMessage()));
        }
    }
}
