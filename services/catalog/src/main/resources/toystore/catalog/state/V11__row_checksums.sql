-- From now on, the node keeps checksums of the rows of all tables (see RowChecksums). An older program would write rows
-- without them, so it must refuse the file.
SELECT 1;
