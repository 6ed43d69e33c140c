-- No table changes. The journal can now have entries that an older program would take for damage,
-- so such a program must refuse the file.
SELECT 1;
