/**
 * Runs scenarios under Fray, a scheduler for Java threads that shares no code with this project.
 */
package toystore.tests.system.interleavings;
