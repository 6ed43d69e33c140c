/** The rules for the architecture, the format and the links of the whole project. */
package toystore.tests.system.conventions;
