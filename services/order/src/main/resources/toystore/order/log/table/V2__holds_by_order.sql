-- With each hold, the catalog sends the id of the order for which it held stock. So orders are no
-- longer looked up by hold id.
DROP INDEX IF EXISTS orders_by_hold;
