//! Bounds of tables, workbooks, course pages and imported taxonomies.

limits! {
    /// The cells of a table in memory, with repeats and shared strings expanded.
    TABLE_MEMORY_BYTES_MAX: usize = 128 * 1024 * 1024;
    /// The parts of a workbook that are read, unpacked.
    WORKBOOK_UNPACKED_BYTES_MAX: usize = 512 * 1024 * 1024;
    /// Columns of a sheet that are read. Cells further right are reported.
    WORKBOOK_COLUMNS_MAX: usize = 1024;
    /// Sheets, relationships or number formats of a workbook.
    WORKBOOK_ENTRIES_MAX: usize = 4096;
    /// A sheet name, part name or number format of a workbook.
    WORKBOOK_NAME_BYTES_MAX: usize = 1024;
    /// Nesting of XML elements in a workbook.
    WORKBOOK_DEPTH_MAX: usize = 64;
    /// Commas and opening brackets in the JSON of a course catalogue.
    CATALOGUE_VALUES_MAX: usize = 500_000;
}
