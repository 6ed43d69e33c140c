/** What the tests of whole stores share. The tests are in the packages below, by subject. */
package toystore.tests.system;
