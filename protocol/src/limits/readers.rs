//! Bounds on the memory and the work that reading a file takes.

limits! {
    /// Credentials of its owner that a home verifies for each draft. A larger wallet is drafted from digests.
    WALLET_VERIFIED_AT_ONCE_MAX: usize = 128;
    /// How long a digest of a credential with a status list or a DID document is used.
    WALLET_DIGEST_AGE_MAX_MS: u64 = 3600 * 1000;
    /// Members of one archive, or attachments of one PDF.
    ARCHIVE_MEMBERS_MAX: usize = 10_000;
    /// Estimated memory of everything that is parsed from one file.
    BUNDLE_MEMORY_BYTES_MAX: usize = 160 * 1024 * 1024;
    /// Values of a job advert or another document in JSON.
    DOCUMENT_JSON_VALUES_MAX: usize = 200_000;
    /// The text of an advert that is read. It is twice that of a posted job, so that a long one can be shortened.
    ADVERT_READ_BYTES_MAX: usize = 65_536;
    /// Estimated memory of the parsed objects of a PDF.
    PDF_MEMORY_BYTES_MAX: usize = 256 * 1024 * 1024;
    /// One unpacked object stream or cross-reference stream of a PDF.
    PDF_OBJECT_STREAM_BYTES_MAX: usize = 4 * 1024 * 1024;
    /// The start of a source file that an evidence scan searches for imports.
    EVIDENCE_SOURCE_BYTES_MAX: usize = 1024 * 1024;
    /// Passages that an evidence scan quotes for one skill.
    EVIDENCE_PASSAGES_MAX: usize = 3;
    /// One quoted passage in a certificate, with its day and source.
    EVIDENCE_PASSAGE_BYTES_MAX: usize = 640;
    /// The text of the reports in one upload.
    EVIDENCE_UPLOAD_TEXT_BYTES_MAX: usize = 2 * 1024 * 1024;
    /// Assessments in the uploaded results of a class.
    EVIDENCE_ASSESSMENTS_MAX: usize = 200;
    /// Cells with results in that table.
    EVIDENCE_RESULTS_MAX: usize = 200_000;
    /// Operands of one operator in a PDF.
    PDF_OPERANDS_MAX: usize = 200_000;
    /// Operators that are run for all pages of a PDF together. Each use of a stream counts.
    PDF_OPERATORS_MAX: usize = 8_000_000;
    /// The same for each byte of the file, so that a small file cannot cost much.
    PDF_OPERATORS_PER_BYTE_MAX: usize = 3;
    /// Operators that even the smallest PDF may run.
    PDF_OPERATORS_MIN: usize = 500_000;
    /// Pictures of one scanned PDF in which text is recognised.
    OCR_PICTURES_MAX: usize = 20;
    /// How long the recognition of one picture may take.
    OCR_TIME_MAX_MS: u64 = 120 * 1000;
    /// Text in one request to a language model. A longer document takes several.
    MODEL_TEXT_BYTES_MAX: usize = 8 * 1024;
    /// Requests to a language model for one command.
    MODEL_REQUESTS_MAX: usize = 2_000;
    /// Skills that count of one answer of a language model.
    MODEL_DRAFTS_MAX: usize = 12;
    /// How long a language model may take for one answer.
    MODEL_TIME_MAX_MS: u64 = 300 * 1000;
    /// How long a rate limit of a language model is waited for, in all, for one request.
    MODEL_WAIT_MAX_MS: u64 = 120 * 1000;
}
