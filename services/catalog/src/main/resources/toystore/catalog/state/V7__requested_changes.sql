-- The changes of products that people have requested. Automatic restocks can far outnumber them.
CREATE TABLE IF NOT EXISTS requested_changes(number BIGINT PRIMARY KEY);
MERGE INTO requested_changes KEY(number)
    SELECT number FROM product_changes WHERE change_id <> 'ffffffff-ffff-ffff-ffff-ffffffffffff';
