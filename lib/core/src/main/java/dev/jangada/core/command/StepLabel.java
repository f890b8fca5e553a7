package dev.jangada.core.command;

import java.util.Optional;

/**
 * Tells people what a step of a job does, as planners word it. Nothing is decided by it.
 *
 * @param call the call of the program that it computes, such as {@code join (Visits.java:17)}; at most 300 characters
 * @param left how many steps follow; empty if that depends on what they find, as in a loop
 * @param round the round of a loop that it belongs to, from 1; 0 if to none
 * @param maxRounds how many the loop has at most
 */
public record StepLabel(String call, Optional<Integer> left, int round, int maxRounds) {}
