package pravegagen;

import java.util.List;
import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtConstructor;
import javassist.NotFoundException;

/** Calls Caller for every question to an auth handler, and ControllerAccess for the gRPC requests whose checks it changes. */
final class ControllerPermissionsPatch implements Patch {
    private static final String SERVER = "io.pravega.controller.server.";
    private static final List<String> REQUESTS = List.of("createReaderGroup", "updateReaderGroup", "deleteReaderGroup", "getReaderGroupConfig",
            "createStream", "getCurrentSegmentsKeyValueTable", "getDelegationToken");

    @Override
    public void apply(ClassPool pool) throws CannotCompileException, NotFoundException {
        Patch.replaceCalls(pool.getMethod(SERVER + "security.auth.GrpcAuthHelper", "isAuthorized"), "authorize",
                "$_ = new pravegagen.Caller(authContext).accessTo($1);");

        CtClass api = pool.get(SERVER + "rpc.grpc.v1.ControllerServiceImpl");
        for (CtConstructor constructor : api.getDeclaredConstructors()) constructor.insertAfter("pravegagen.ControllerMetadata.use($1);");
        // The first argument of this call checks the permissions, and returns a token.
        for (String name : REQUESTS) {
            Patch.replaceCalls(api.getDeclaredMethod(name), "authenticateExecuteAndProcessResults",
                    "if (isAuthEnabled()) $1 = pravegagen.ControllerAccess." + name + "(request, $1); $proceed($$);");
        }
    }
}
