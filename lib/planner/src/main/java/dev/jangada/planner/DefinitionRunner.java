package dev.jangada.planner;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.model.JobTypes;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.planner.graph.StatedCode;
import dev.jangada.planner.transform.Throwables;
import java.util.Optional;
import java.util.Set;

/** Calls the {@code define} method of a job and reports its failures as {@link JobDefinitionException}. */
final class DefinitionRunner {
    private DefinitionRunner() {}

    static JobGraph run(JobDefinition definition, Arguments arguments, OutputOptions output) {
        return new JobTypes().call(() -> define(definition, arguments, output));
    }

    private static JobGraph define(JobDefinition definition, Arguments arguments, OutputOptions output) {
        GraphBuilder builder = new GraphBuilder(arguments, output);
        try {
            definition.define(builder);
        } catch (JobDefinitionException e) {
            throw e;
        } catch (Throwable e) {
            throw Throwables.inDefinition(
                    "the define method of " + definition.getClass().getName() + " failed", e);
        }
        if (!EngineAccess.unknownArguments(arguments).isEmpty()) {
            throw new JobDefinitionException(unknownArgument(arguments));
        }
        return builder.graph(definition instanceof StatedCode stated ? Optional.of(stated) : Optional.empty());
    }

    static JobGraph run(Class<?> definitionClass, Arguments arguments, OutputOptions output) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(definitionClass.getClassLoader());
        try {
            return run(instantiate(definitionClass), arguments, output);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static JobDefinition instantiate(Class<?> definitionClass) {
        String name = definitionClass.getName();
        if (!JobDefinition.class.isAssignableFrom(definitionClass)) {
            throw new JobDefinitionException("class " + name + " is not a job: it does not implement JobDefinition");
        }
        try {
            var constructor = definitionClass.getDeclaredConstructor();
            constructor.setAccessible(true);
            return (JobDefinition) constructor.newInstance();
        } catch (NoSuchMethodException e) {
            throw new JobDefinitionException(
                    definitionClass.isHidden()
                            ? "a lambda that captures variables cannot be a job: pass their values as arguments"
                            : "class " + name
                                    + " needs a constructor without parameters (and, if nested, must be static)",
                    e);
        } catch (ReflectiveOperationException | RuntimeException | Error e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw Throwables.inDefinition("class " + name + " could not be instantiated", cause);
        }
    }

    private static String unknownArgument(Arguments arguments) {
        String unknown = "'" + String.join("', '", EngineAccess.unknownArguments(arguments)) + "'";
        Set<String> known = EngineAccess.knownArguments(arguments);
        String takes = known.isEmpty() ? "takes none" : "takes '" + String.join("', '", known) + "'";
        return "unknown job argument " + unknown + ": the job " + takes;
    }
}
