package toystore.protocol.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A product, with its stock and the rules of its sale.
 *
 * <p>The field {@code ownQuantity} and all fields after it are null if the store is too old to
 * support pools. The fields {@code listed} and {@code availability} are also null if the store is
 * too old to support descriptive fields such as {@code title}.
 *
 * @param quantity the number of units that can be bought now, which excludes reserved units
 * @param restock whether the product is restocked automatically when it is sold out. It is {@code
 *     NEVER} for all products if automatic restocking is turned off in the store's settings
 * @param limit the maximum number of units that one customer may have, or 0 for no limit
 * @param ownQuantity the product's own stock, regardless of how many units its pools have left
 * @param ownVersion the version of the product's own stock. After a stocktaking, pass it to {@link
 *     ProductChange#count(String, long, long)}, so that the store refuses the counted quantity if
 *     the stock has changed in the meantime
 * @param opensAt when the sale of the product itself opens, regardless of its pools, as an RFC 3339
 *     time in UTC; null if no opening is set
 * @param state the combined sale state of the product and its pools. It is open only if all of them
 *     are open
 * @param listed whether a shop should offer the product
 */
public record Product(
    String name,
    Price price,
    long quantity,
    long reserved,
    long sold,
    RestockPolicy restock,
    long limit,
    long version,
    @Added @Nullable Long ownQuantity,
    @Added @Nullable Long ownVersion,
    @Added @Nullable List<PoolUse> uses,
    @Added @Nullable String opensAt,
    @Added @Nullable String closesAt,
    @Added @Nullable SaleState state,
    @Added @Nullable String title,
    @Added @Nullable String group,
    @Added @Nullable Boolean listed,
    @Added @Nullable Availability availability) {}
