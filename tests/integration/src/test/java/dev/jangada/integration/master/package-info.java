/** Tests of faults, upgrades and membership changes of masters, on real processes. */
package dev.jangada.integration.master;
