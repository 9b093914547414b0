//! Bounds of tables, workbooks, course pages and imported taxonomies.

limits! {
    /// The cells of a table in memory, with repeats and shared strings expanded.
    TABLE_MEMORY_BYTES_MAX: usize = 128 * 1024 * 1024;
    /// The parts of a workbook that are read, unpacked.
    WORKBOOK_UNPACKED_BYTES_MAX: usize = 512 * 1024 * 1024;
    /// XML tokens other than end tags, or binary records, in all parts of a workbook.
    WORKBOOK_TOKENS_MAX: usize = 16_000_000;
    /// Shared strings of a workbook: 40 different texts in each of 50,000 rows.
    WORKBOOK_STRINGS_MAX: usize = 2_000_000;
    /// The cells of all sheets with repeats and shared strings expanded, whether they are kept or not.
    WORKBOOK_EXPANDED_BYTES_MAX: usize = 536_870_912;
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
