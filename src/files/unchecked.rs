//! Parts of a file that may hold a credential but were not read. Each is named, and fails `verify` and `import`.

use knackmesh_protocol::credential::import::ImportError;

use super::document::{DocumentError, pdf};

pub(super) const DAMAGED: ImportError = ImportError::OtherFile("damaged or incomplete");
const DAMAGED_PDF: ImportError = ImportError::OtherFile(pdf::DAMAGED.description());
pub(super) const ENCRYPTED: ImportError = ImportError::OtherFile("protected by a password");
const ENCRYPTED_PDF: ImportError = ImportError::OtherFile("a PDF document that is protected by a password");
pub(super) const COMPRESSION: ImportError =
    ImportError::OtherFile("compressed with an unsupported method, such as bzip2 or LZMA");
pub(super) const NESTED: ImportError =
    ImportError::OtherFile("an archive or a document with attachments inside another");
pub(super) const DUPLICATES: ImportError =
    ImportError::OtherFile("an archive in which several files have the same name");
pub(super) const TOO_LARGE: ImportError = ImportError::OtherFile("larger than 16 MiB, or too complex");
pub(super) const PAST_LIMIT: ImportError = ImportError::OtherFile(
    "left out with everything after it: one file may hold 1,000 credentials, 10,000 files and 64 MiB, less if densely structured",
);

/// What to do, if `error` is one of these.
pub(super) fn advice(error: &ImportError) -> Option<&'static str> {
    match *error {
        DAMAGED | DAMAGED_PDF => Some("download or export the file again"),
        ENCRYPTED => Some("unpack it, or save a copy without the password"),
        ENCRYPTED_PDF => Some("open it, and save or print a copy without the password"),
        COMPRESSION | NESTED | DUPLICATES => Some("unpack it, and use the files in it"),
        TOO_LARGE | PAST_LIMIT => Some("split it into several files"),
        _ => None,
    }
}

/// Why the attachments of a PDF were not read.
pub(super) fn of_pdf(error: DocumentError) -> ImportError {
    match error {
        DocumentError::Encrypted => ENCRYPTED_PDF,
        DocumentError::TooLarge => TOO_LARGE,
        _ => DAMAGED_PDF,
    }
}
