package toystore.protocol.api;

/**
 * How many are admitted at a place now.
 *
 * @param places the units that these tickets took of the pool, which is the number of people
 */
public record AdmissionCount(String at, long tickets, long places) {}
