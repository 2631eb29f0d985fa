package pravegagen;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtMethod;
import javassist.NotFoundException;

/** Calls SegmentAccess for every token, and adds the checks that two requests lack. */
final class SegmentPermissionsPatch implements Patch {
    private static final String HOST = "io.pravega.segmentstore.server.host.";

    @Override
    public void apply(ClassPool pool) throws CannotCompileException, NotFoundException {
        pool.getMethod(HOST + "delegationtoken.TokenVerifierImpl", "resourceMatchesClaimKey").setBody("return pravegagen.SegmentAccess.covers($1, $2);");

        // flushToStorage has no segment. The verifier would throw for null, even with the signing key.
        CtClass requests = pool.get(HOST + "handler.PravegaRequestProcessor");
        Patch.replaceCalls(requests.getDeclaredMethod("verifyToken"), "verifyToken",
                "$_ = $proceed(String.valueOf((Object) $1), $2, pravegagen.SegmentAccess.required(operation));");
        requests.getDeclaredMethod("mergeSegments")
                .insertBefore("if (!verifyToken($1.getTarget(), $1.getRequestId(), $1.getDelegationToken(), \"mergeSegments\")) return;");

        // Pravega 0.10 has no transient segments.
        for (CtMethod create : pool.get(HOST + "handler.AppendProcessor").getDeclaredMethods("createTransientSegment")) {
            create.insertBefore("try { if (tokenVerifier != null) tokenVerifier.verifyToken("
                    + "$1.getParentSegment(), $1.getDelegationToken(), io.pravega.auth.AuthHandler.Permissions.READ_UPDATE);"
                    + "} catch (io.pravega.auth.TokenException refusal) {"
                    + "handleException($1.getWriterId(), $1.getRequestId(), $1.getParentSegment(), \"createTransientSegment\", refusal); return; }");
        }
    }
}
