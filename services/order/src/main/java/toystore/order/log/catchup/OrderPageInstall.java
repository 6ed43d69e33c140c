package toystore.order.log.catchup;

import java.util.List;
import toystore.db.log.LogPosition;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.OrderRowChange;

/**
 * The changes that the installation of a page makes.
 *
 * @param prefix all orders that this replica has after the installation
 * @param position the log position of this replica after the installation
 * @param changes the rows to write
 */
public record OrderPageInstall(
    OrderPage page, LogPrefix prefix, LogPosition position, List<OrderRowChange> changes) {}
