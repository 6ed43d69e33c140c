package toystore.order.log.catchup;

import java.util.List;
import toystore.db.log.LogPosition;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.OrderRowChange;

/**
 * The changes that a replica makes when it installs one page of missed orders.
 *
 * @param prefix the count and the running hash of this replica's orders after the installation
 * @param position the Raft log position of this replica after the installation
 * @param changes the row changes to write to H2
 */
public record OrderPageInstall(
    OrderPage page, LogPrefix prefix, LogPosition position, List<OrderRowChange> changes) {}
