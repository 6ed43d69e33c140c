/** The public routes, the metrics and the clients, against a running store. */
package toystore.tests.system.api;
