package io.stackctl.cli.listing;

import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cluster.TrustRule;
import io.stackctl.template.Value;
import java.util.List;

/** Rows of {@code stackctl swarm trust ls}. */
public final class TrustRuleRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.Name}}\t{{.Provider}}\t{{.RepositoryID}}\t{{.Ref}}\t{{.Environment}}\t{{.Role}}\t{{.Stacks}}\t{{.Events}}\t{{.Workflow}}",
            "{{.Name}}",
            "name: {{.Name}}\nissuer: {{.Issuer}}\nrepository_id: {{.RepositoryID}}\nrole: {{.Role}}",
            "Name",
            "NAME",
            "Provider",
            "PROVIDER",
            "Issuer",
            "ISSUER",
            "RepositoryID",
            "REPOSITORY ID",
            "Ref",
            "REF",
            "Environment",
            "ENVIRONMENT",
            "Events",
            "EVENTS",
            "Workflow",
            "WORKFLOW",
            "Role",
            "ROLE",
            "Stacks",
            "STACKS",
            "Allowed",
            "ALLOWED",
            "Valid",
            "VALID");

    private TrustRuleRows() {}

    public static List<Value.Struct> of(List<TrustRule> rules) {
        return rules.stream()
                .sorted(NaturalOrder.by(TrustRule::name))
                .map(rule -> new RowBuilder()
                        .put("Name", rule.name())
                        .put("Provider", rule.provider().text())
                        .put("Issuer", rule.issuer())
                        .put("RepositoryID", Long.toString(rule.repositoryId()))
                        .put("Ref", rule.ref().orElse(""))
                        .put("Environment", rule.environment().orElse(""))
                        .put("Events", String.join(",", rule.events()))
                        .put("Workflow", rule.workflow().orElse(""))
                        .put("Role", rule.grant().role().text())
                        .put("Stacks", String.join(",", rule.grant().stacks()))
                        .put("Allowed", String.join(",", rule.grant().allowances()))
                        .put("Valid", rule.life().toMinutes() + "m")
                        .row())
                .toList();
    }
}
