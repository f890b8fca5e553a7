package dev.jangada.core.cause;

/**
 * The finished work that a suspended job keeps.
 *
 * @param steps the number of finished steps
 * @param currentStep the step that the numbers of tasks refer to, as users count steps
 * @param keptMaps how many of the {@code maps} map tasks of that step need not run again
 * @param keptReduces how many of its {@code reduces} reduce tasks need not run again
 */
public record RetainedWork(int steps, int currentStep, int maps, int keptMaps, int reduces, int keptReduces) {}
