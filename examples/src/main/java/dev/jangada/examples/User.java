package dev.jangada.examples;

/**
 * A user of a web site.
 *
 * @param name the name that {@link Visit#user()} refers to
 * @param country the user's country
 */
record User(String name, String country) {}
