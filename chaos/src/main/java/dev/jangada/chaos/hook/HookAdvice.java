package dev.jangada.chaos.hook;

import net.bytebuddy.asm.Advice;

/** The code that Byte Buddy inlines into instrumented methods. It is never called directly. */
final class HookAdvice {
    private HookAdvice() {}

    /** Inlined at the start of a method. */
    static final class Entry {
        private Entry() {}

        @Advice.OnMethodEnter
        static void enter(@Key String key) throws Throwable {
            HookPoints.pass(key);
        }
    }

    /** Inlined before a method returns. */
    static final class Exit {
        private Exit() {}

        @Advice.OnMethodExit
        static void exit(@Key String key) throws Throwable {
            HookPoints.pass(key);
        }
    }

    /** Marks the parameter that receives the hook's key. */
    @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
    @java.lang.annotation.Target(java.lang.annotation.ElementType.PARAMETER)
    @interface Key {}
}
