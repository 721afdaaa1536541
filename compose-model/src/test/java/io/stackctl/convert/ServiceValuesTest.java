package io.stackctl.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.compose.MemoryFiles;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.SpecDiff;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service's settings count by their effect, not by their spelling. */
class ServiceValuesTest {
    private record Result(ServiceSpec spec, List<Diagnostic> messages) {}

    @Test
    void tmpfsOptionsReachTheSpecAndThePlan() {
        var with = convert("tmpfs: ['/cache:uid=33,gid=33,exec,nosuid']", ComposeDialect.PROJECT);
        var without = convert("tmpfs: [/cache]", ComposeDialect.PROJECT);

        assertThat(with.messages()).isEmpty();
        assertThat(with.spec().container().mounts())
                .containsExactly(
                        new MountSpec.Tmpfs("/cache", false, 0, Optional.empty(), List.of("exec", "gid=33", "uid=33")));
        assertThat(SpecDiff.between(without.spec(), with.spec()).fields())
                .extracting(FieldChange::path)
                .containsExactly("tmpfs /cache");
    }

    @Test
    void aTmpfsOptionThatConcernsOtherMountsIsLeftOutWithAWarning() {
        var result = convert("tmpfs: ['/cache:rbind']", ComposeDialect.PROJECT);

        assertThat(result.messages())
                .extracting(Diagnostic::message)
                .containsExactly("the tmpfs option `rbind` has no effect");
        assertThat(result.spec())
                .isEqualTo(convert("tmpfs: [/cache]", ComposeDialect.PROJECT).spec());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            tmpfs: ['/a:noexec,nosuid,nodev,rw']       | tmpfs: [/a]
            tmpfs: ['/a:exec,noexec']                  | tmpfs: [/a]
            tmpfs: ['/a:uid=1,exec']                   | tmpfs: ['/a:exec,uid=1']
            tmpfs: [/a, '/a:uid=1']                    | tmpfs: ['/a:uid=1']
            ports: ['[0:0:0:0:0:0:0:1]:80:80']         | ports: ['[::1]:80:80']
            ports: ['[FD00::0A]:80:80']                | ports: ['[fd00::a]:80:80']
            ports: ['[::0]:80:80']                     | ports: ['80:80']
            ports: ['0.0.0.0:80:80', '[0::]:80:80']    | ports: ['80:80']
            ports: ['[::ffff:127.0.0.1]:80:80']        | ports: ['127.0.0.1:80:80']
            ports: ['[::1]:80:80', '[::01]:80:80']     | ports: ['[::1]:80:80']
            extra_hosts: ['db:fd00:0::1']              | extra_hosts: ['db=[FD00::1]']
            extra_hosts: ['db:::1', 'db:0::1']         | extra_hosts: ['db:::1']
            dns: ['fd00:0::53']                        | dns: ['fd00::53']
            """)
    void anotherSpellingIsNoChange(String one, String other) {
        var first = convert(one, ComposeDialect.PROJECT).spec();
        var second = convert(other, ComposeDialect.PROJECT).spec();

        assertThat(first.normalized()).isEqualTo(second.normalized());
        assertThat(SpecDiff.between(first, second).fields()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "depends_on: [db]",
                "links: [db]",
                "expose: [80]",
                "shm_size: 64M",
                "tmpfs: ['/a:noexec']",
                "volumes: ['/srv/a:/a:cached']"
            })
    void aKeyThatAsksNothingOfTheUserGetsNoMessage(String setting) {
        assertThat(convert(setting, ComposeDialect.STACKCTL).messages()).isEmpty();
    }

    @Test
    void aLinkWhoseAliasIsLostGetsARemedy() {
        assertThat(convert("links: ['db:database']", ComposeDialect.STACKCTL).messages())
                .singleElement()
                .satisfies(message -> assertThat(message.label().orElseThrow()).contains("`aliases`"));
    }

    private static Result convert(String setting, ComposeDialect dialect) {
        var files = MemoryFiles.of(
                Map.of("compose.yaml", "services: {app: {image: app, " + setting + "}, db: {image: db}}"));
        var loaded = ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files, dialect);
        assertThat(loaded.diagnostics().errors()).isEmpty();
        var converted = StackConverter.convert("demo", loaded.file().orElseThrow(), files, dialect);
        return new Result(
                converted.stack().orElseThrow().services().getFirst(),
                loaded.diagnostics().and(converted.diagnostics()).all());
    }
}
