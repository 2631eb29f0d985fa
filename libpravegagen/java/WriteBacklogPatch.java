package pravegagen;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtField;
import javassist.NotFoundException;

/** Lets WriteBacklog decide when the segment store reads from a connection. */
final class WriteBacklogPatch implements Patch {
    @Override
    public void apply(ClassPool pool) throws CannotCompileException, NotFoundException {
        CtClass tracker = pool.get("io.pravega.segmentstore.server.host.handler.ConnectionTracker");
        tracker.addField(CtField.make("private final pravegagen.WriteBacklog backlog = new pravegagen.WriteBacklog();", tracker));
        tracker.getDeclaredMethod("updateOutstandingBytes").setBody("backlog.update(totalOutstanding, $$);");
    }
}
