package toystore.settings;

/**
 * The settings in the section {@code office}.
 *
 * @param amounts whether the box office of an upgraded store offers what an older shop would pay
 *     wrongly
 */
public record OfficeSettings(boolean amounts) {}
