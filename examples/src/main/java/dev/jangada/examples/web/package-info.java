/**
 * Example jobs for web pages: a crawler and two jobs that analyze links. The crawler is the only example that is not
 * deterministic, because it depends on the responses of web servers.
 */
@NullMarked
package dev.jangada.examples.web;

import org.jspecify.annotations.NullMarked;
