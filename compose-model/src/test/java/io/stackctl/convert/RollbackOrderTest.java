package io.stackctl.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.compose.MemoryFiles;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.Rollout.Order;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file without a rollback order rolls back in its update order, except under Docker's rules. */
class RollbackOrderTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            start-first | replicas: 1                           | START_FIRST | STOP_FIRST
            start-first | rollback_config: {parallelism: 2}     | START_FIRST | STOP_FIRST
            start-first | rollback_config: {order: stop-first}  | STOP_FIRST  | STOP_FIRST
            stop-first  | rollback_config: {order: start-first} | START_FIRST | START_FIRST
            stop-first  | replicas: 1                           | STOP_FIRST  | STOP_FIRST
            """)
    void theOrderIsTheSameInTheSpecTheExportAndTheRequest(String update, String key, Order ours, Order dockers) {
        String yaml = "services: {web: {image: web, deploy: {update_config: {order: %s, delay: 9s}, %s}}}"
                .formatted(update, key);
        String exported = StackExport.of(
                        convert(yaml, ComposeDialect.STACKCTL).stack().orElseThrow())
                .file();

        for (ComposeDialect dialect : ComposeDialect.values()) {
            Order expected = dialect == ComposeDialect.DOCKER_STACK ? dockers : ours;
            assertThat(rollback(yaml, dialect).order()).as("%s", dialect).isEqualTo(expected);
            assertThat(rollback(yaml, dialect).delay()).isZero();
            assertThat(requestedOrder(yaml, dialect)).as("request, %s", dialect).isEqualTo(expected);
            assertThat(rollback(exported, dialect).order())
                    .as("export, %s", dialect)
                    .isEqualTo(ours);
        }
    }

    private static Order requestedOrder(String yaml, ComposeDialect dialect) {
        ServiceSpec spec =
                convert(yaml, dialect).stack().orElseThrow().services().getFirst();
        var service = load(yaml, dialect).services().values().iterator().next();
        String order = ServiceRequest.of(spec, service, name -> name, dialect)
                .at("/RollbackConfig/Order")
                .asString("");
        return order.equals("start-first") ? Order.START_FIRST : Order.STOP_FIRST;
    }

    private static Rollout rollback(String yaml, ComposeDialect dialect) {
        return convert(yaml, dialect)
                .stack()
                .orElseThrow()
                .services()
                .getFirst()
                .rollback();
    }

    private static StackConverter.Converted convert(String yaml, ComposeDialect dialect) {
        return StackConverter.convert("demo", load(yaml, dialect), MemoryFiles.of(Map.of()), dialect);
    }

    private static ComposeFile load(String yaml, ComposeDialect dialect) {
        var files = MemoryFiles.of(Map.of("stack.yml", yaml));
        return ComposeLoader.load(List.of("stack.yml"), Environment.of(Map.of()), files, dialect)
                .file()
                .orElseThrow();
    }
}
