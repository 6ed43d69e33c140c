package toystore.protocol.api;

/**
 * The number of tickets that are currently admitted at one door.
 *
 * @param at the door: the name of a pool, or of a product for tickets that use no pool
 * @param places the number of people that these tickets have let in. It equals the number of units
 *     that the tickets took from the door's pool when they were sold
 */
public record AdmissionCount(String at, long tickets, long places) {}
