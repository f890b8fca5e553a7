package dev.jangada.master.ratis.workaround;

import org.apache.ratis.util.ExitUtils;

/**
 * Stops Ratis from exiting the JVM. By default it exits when its port is in use, and when any thread in the process
 * dies of an uncaught exception. A master decides itself when to exit, and an embedded master never does.
 */
public final class ProcessHooks {
    static {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        ExitUtils.setTerminateOnUncaughtException(false);
        Thread.setDefaultUncaughtExceptionHandler(before);
    }

    private ProcessHooks() {}

    /** Triggers the static initializer, which does the work once. */
    public static void disableRatisExits() {}
}
