-- The journal can now have refunds in several parts. An older program would take them for damage, so
-- it must refuse the file.
SELECT 1;
