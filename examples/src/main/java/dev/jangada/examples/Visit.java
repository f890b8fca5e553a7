package dev.jangada.examples;

/**
 * A request to a web site.
 *
 * @param user the name of the user
 * @param url the requested URL
 * @param time the time of the request, in seconds since the Unix epoch
 */
record Visit(String user, String url, long time) {}
