//! Small PDF files.

use lopdf::{Object, Stream, dictionary};

/// A PDF with a content stream for each page. `/F` is a font, and `/Scan` a picture.
pub fn pdf(pages: &[&str], attachments: &[(&str, &str)]) -> Vec<u8> {
    let mut file = lopdf::Document::with_version("1.7");
    file.reference_table.cross_reference_type = lopdf::xref::XrefType::CrossReferenceTable;
    let tree = file.new_object_id();
    let scan = file.add_object(Stream::new(dictionary! { "Subtype" => "Image" }, vec![0]));
    let mut kids = Vec::new();
    for page in pages {
        let content = file.add_object(Stream::new(dictionary! {}, (*page).into()));
        kids.push(Object::from(
            file.add_object(dictionary! { "Type" => "Page", "Parent" => tree, "Contents" => content }),
        ));
    }
    for (name, text) in attachments {
        let stream = file.add_object(Stream::new(dictionary! {}, (*text).into()));
        file.add_object(
            dictionary! { "F" => Object::string_literal(*name), "EF" => dictionary! { "F" => stream } },
        );
    }
    let fonts = dictionary! { "F" => dictionary! { "BaseFont" => "Helvetica" } };
    let resources = dictionary! { "Font" => fonts, "XObject" => dictionary! { "Scan" => scan } };
    file.set_object(tree, dictionary! { "Type" => "Pages", "Kids" => kids, "Resources" => resources });
    let catalog = file.add_object(dictionary! { "Type" => "Catalog", "Pages" => tree });
    file.trailer.set("Root", catalog);
    let mut bytes = Vec::new();
    file.save_to(&mut bytes).expect("saved");
    bytes
}

/// One page with these lines, which have no parentheses.
pub fn pdf_of_lines(lines: &[&str]) -> Vec<u8> {
    let shown: Vec<String> = lines.iter().map(|line| format!("({line}) Tj 0 -24 Td")).collect();
    pdf(&[&format!("BT /F 10 Tf 50 700 Td {} ET", shown.join(" "))], &[])
}
