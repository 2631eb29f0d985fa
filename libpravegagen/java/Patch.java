package pravegagen;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtBehavior;
import javassist.NotFoundException;
import javassist.expr.ExprEditor;
import javassist.expr.MethodCall;

/**
 * One row of patches.tsv. An implementation changes Pravega's classes with Javassist, which every image has because the REST servers need it.
 *
 * It must refer to Pravega's classes only by name, because a class cannot change after the JVM has loaded it. The code that runs later
 * belongs in a separate public class.
 */
interface Patch {
    /** The pool contains the changes of the previous patches. If this method throws, none of its own changes takes effect. */
    void apply(ClassPool pool) throws CannotCompileException, NotFoundException;

    /** Returns false only if this build of Pravega certainly lacks the fault. */
    default boolean isNeeded(ClassPool pool) throws NotFoundException {
        return true;
    }

    /** Replaces each call of a method with Javassist's source text, and throws if there is no such call. */
    static void replaceCalls(CtBehavior caller, String callee, String code) throws CannotCompileException, NotFoundException {
        boolean[] isFound = {false};
        caller.instrument(new ExprEditor() {
            @Override
            public void edit(MethodCall call) throws CannotCompileException {
                if (!call.getMethodName().equals(callee)) return;
                call.replace("{" + code + "}");
                isFound[0] = true;
            }
        });
        if (!isFound[0]) throw new NotFoundException("the call of " + callee + " in " + caller.getName());
    }
}
