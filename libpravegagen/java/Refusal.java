package pravegagen;

/** The server must not start. The message names the setting, both values and the cure. `status` reads the exit codes (model/scripts.h). */
final class Refusal extends Exception {
    private static final long serialVersionUID = 1;
    static final int MISMATCH = 65;
    static final int PATCH_FAILED = 70;
    static final int UNKNOWN_DATA = 78;

    final int exitCode;

    Refusal(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    Refusal(String message) {
        this(MISMATCH, message);
    }

    static Refusal changed(String setting, Object configured, Object recorded) {
        return new Refusal(setting + " is " + configured + ", but the cluster's data was written with " + recorded
                + ". This setting cannot change. Set it to " + recorded + " again.");
    }
}
