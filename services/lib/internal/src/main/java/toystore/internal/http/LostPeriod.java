package toystore.internal.http;

/**
 * A period whose sales, refunds and admissions were lost in a restore. Both times are in
 * milliseconds since 1970.
 *
 * @param fromMs the time of the last order or journal record that the store has kept
 * @param untilMs when the restored store began to run
 */
public record LostPeriod(long fromMs, long untilMs) {}
