/**
 * Tests the published artifacts as an application gets them: from a repository, and not from this build's class path.
 */
package dev.jangada.applications;
