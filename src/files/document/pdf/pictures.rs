//! The pictures of a scanned PDF, as image files.

use knackmesh_protocol::limits::{ARCHIVE_BYTES_MAX, OCR_PICTURES_MAX};
use lopdf::{Object, Stream};

use super::{DAMAGED, DocumentError, Pdf};

/// Smaller pictures are logos and signatures, or too coarse to be read.
const SIDE_PIXELS_MIN: f32 = 300.0;

const UNSUPPORTED: DocumentError = DocumentError::Unsupported(
    "a scanned PDF whose pictures are in a format that is not read, such as JBIG2",
);

/// Whether it has a picture of any size. That costs less to find out than whether it has text.
pub(crate) fn has_any(bytes: &[u8]) -> bool {
    Pdf::load(bytes).is_ok_and(|pdf| {
        let mut streams = pdf.file.objects.values().filter_map(|object| object.as_stream().ok());
        streams.any(|stream| pdf.name(&stream.dict, "Subtype") == Some("Image"))
    })
}

/// Every picture that is large enough to be a page.
pub(crate) fn of(bytes: &[u8]) -> Result<Vec<Vec<u8>>, DocumentError> {
    let pdf = Pdf::load(bytes)?;
    let streams = || pdf.file.objects.iter().filter_map(|(id, object)| Some((id, object.as_stream().ok()?)));
    let masks: Vec<_> =
        streams().filter_map(|(_, one)| one.dict.get(b"SMask").ok()?.as_reference().ok()).collect();
    let mut pictures = Vec::new();
    for (id, stream) in streams().filter(|(_, one)| pdf.name(&one.dict, "Subtype") == Some("Image")) {
        let side = |key| pdf.number(&stream.dict, key).filter(|pixels| *pixels >= SIDE_PIXELS_MIN);
        let Some((width, height)) = side("Width").zip(side("Height")).filter(|_| !masks.contains(id)) else {
            continue;
        };
        if pictures.len() == OCR_PICTURES_MAX {
            return Err(DocumentError::Unsupported("a scan of too many pages for text recognition"));
        }
        pictures.push(image_file(&pdf, stream, width as u32, height as u32)?);
    }
    Ok(pictures)
}

fn image_file(pdf: &Pdf, stream: &Stream, width: u32, height: u32) -> Result<Vec<u8>, DocumentError> {
    let filters = stream.filters().unwrap_or_default();
    let unpacked = |stream: &Stream| {
        let bytes = stream.get_plain_content_with_limit(ARCHIVE_BYTES_MAX).map_err(|_| UNSUPPORTED)?;
        pdf.spend(bytes.len()).map(|()| bytes)
    };
    match filters.split_last() {
        Some((&(b"DCTDecode" | b"JPXDecode"), outer)) => {
            let mut packed = stream.clone();
            packed
                .dict
                .set("Filter", outer.iter().map(|name| Object::Name(name.to_vec())).collect::<Vec<_>>());
            packed.dict.remove(b"DecodeParms");
            unpacked(&packed)
        }
        Some((&b"CCITTFaxDecode", [])) => {
            let parameters = pdf.dictionary(&stream.dict, "DecodeParms");
            let parameters = parameters
                .or_else(|| pdf.resolve(pdf.array(&stream.dict, "DecodeParms").first()?).as_dict().ok());
            let is_group_4 = parameters.and_then(|all| pdf.number(all, "K")).is_some_and(|k| k < 0.0);
            is_group_4.then(|| fax_tiff(&stream.content, width, height)).ok_or(UNSUPPORTED)
        }
        _ => netpbm(unpacked(stream)?, width, height),
    }
}

/// Uncompressed samples, whose depth follows from their number.
fn netpbm(mut samples: Vec<u8>, width: u32, height: u32) -> Result<Vec<u8>, DocumentError> {
    let row = samples.len() as u64 / u64::from(height);
    let header = if row == u64::from(width.div_ceil(8)) {
        // Netpbm's 1 is black, and that of PDF white.
        samples.iter_mut().for_each(|byte| *byte = !*byte);
        format!("P4\n{width} {height}\n")
    } else if row == u64::from(width) {
        format!("P5\n{width} {height}\n255\n")
    } else if row == 3 * u64::from(width) {
        format!("P6\n{width} {height}\n255\n")
    } else {
        return Err(if row == 0 { DAMAGED } else { UNSUPPORTED });
    };
    Ok([header.into_bytes(), samples].concat())
}

/// A TIFF file of one strip in Group 4 compression (TIFF 6.0, section 11).
fn fax_tiff(strip: &[u8], width: u32, height: u32) -> Vec<u8> {
    const SHORT: u16 = 3;
    const LONG: u16 = 4;
    const ENTRIES: u16 = 7;
    let offset = 8 + 2 + 12 * u32::from(ENTRIES) + 4;
    // Width, height, compression, white is zero, and the strip's offset, rows and bytes.
    let entries: [(u16, u16, u32); ENTRIES as usize] = [
        (256, LONG, width),
        (257, LONG, height),
        (259, SHORT, 4),
        (262, SHORT, 0),
        (273, LONG, offset),
        (278, LONG, height),
        (279, LONG, strip.len() as u32),
    ];
    let mut file = [&b"II*\0\x08\0\0\0"[..], &ENTRIES.to_le_bytes()].concat();
    for (tag, kind, value) in entries {
        file.extend([tag, kind].into_iter().flat_map(u16::to_le_bytes));
        file.extend([1, value].into_iter().flat_map(u32::to_le_bytes));
    }
    [&file[..], &[0; 4], strip].concat()
}
