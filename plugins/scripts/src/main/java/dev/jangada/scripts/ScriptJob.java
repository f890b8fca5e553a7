package dev.jangada.scripts;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.planner.graph.StatedCode;
import java.util.Map;

/** The job that {@code jangada run --plan FILE} submits. Its arguments come from {@link ScriptPlan#toArguments}. */
public final class ScriptJob implements JobDefinition, StatedCode {
    /** The modules of each node, by its code. Only {@link #define} writes it. */
    private Map<String, Map<String, String>> modules = Map.of();

    @Override
    public void define(JobBuilder job) {
        try {
            ScriptPlan plan = ScriptPlan.of(job.arguments());
            if (plan.flag("non_deterministic")) {
                job.nonDeterministic();
            }
            if (plan.flag("in_memory")) {
                job.inMemory();
            }
            modules = new PlanInterpreter(job.expensiveFunctions(), plan).run();
        } catch (IllegalArgumentException e) {
            throw new JobDefinitionException("the plan is invalid: " + e.getMessage(), e);
        }
    }

    @Override
    public boolean covers(String argument) {
        return ScriptPlan.isOfPlan(argument);
    }

    @Override
    public Map<String, String> filesOf(String code) {
        return modules.getOrDefault(code, Map.of());
    }
}
