/** The commands that run an experiment in a throwaway store or in a simulation. */
@NullMarked
package toystore.toyctl.cli.experiment;

import org.jspecify.annotations.NullMarked;
