package io.stackctl.e2e;

import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import java.lang.reflect.Proxy;

/** Lets a test hold or fail a node's work at a call to its engine. */
public final class InterceptedVolumes {
    private InterceptedVolumes() {}

    public interface Interceptor {
        void before(String method, String volume) throws RuntimeFailure;
    }

    public static EngineVolumes of(DirectoryVolumes volumes, Interceptor interceptor) {
        return (EngineVolumes) Proxy.newProxyInstance(
                EngineVolumes.class.getClassLoader(), new Class<?>[] {EngineVolumes.class}, (_, method, arguments) -> {
                    interceptor.before(method.getName(), arguments == null ? "" : arguments[0].toString());
                    return method.invoke(volumes, arguments);
                });
    }
}
