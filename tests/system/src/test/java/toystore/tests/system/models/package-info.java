/** Searches through all states of the protocols of a sale. They start no store. */
package toystore.tests.system.models;
