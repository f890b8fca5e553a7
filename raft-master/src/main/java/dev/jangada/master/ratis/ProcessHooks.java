package dev.jangada.master.ratis;

import org.apache.ratis.util.ExitUtils;

/**
 * Stops Ratis from exiting the JVM. By default it exits when its port is in use, and when any thread in the process
 * dies of an uncaught exception. A master decides itself when to exit, and an embedded master never does.
 */
final class ProcessHooks {
    static {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        ExitUtils.setTerminateOnUncaughtException(false);
        Thread.setDefaultUncaughtExceptionHandler(before);
    }

    private ProcessHooks() {}

    /** Triggers the static initializer, which does the work once. */
    static void disableRatisExits() {}
}
