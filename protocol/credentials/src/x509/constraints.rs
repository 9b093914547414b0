//! Name constraints (RFC 5280, section 4.2.1.10): the names that an authority may certify.

use std::mem::{Discriminant, discriminant};

use x509_cert::{
    der::asn1::ObjectIdentifier,
    ext::pkix::{NameConstraints, SubjectAltName, constraints::name::GeneralSubtree, name::GeneralName},
};

use super::{
    Certificate, PathError,
    name::{Folded, text_of},
};

const EMAIL_ADDRESS: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.9.1");

/// A name or the base of a subtree, prepared for comparison. Hosts are in lower case.
enum Form {
    Directory(Folded),
    Email { local: Option<String>, host: String },
    Dns(String),
    Uri(String),
    Ip(Vec<u8>),
    Other(Discriminant<GeneralName>),
}

/// Checks the names of the certificates `below` an authority against its constraints.
pub(super) fn check<'c>(
    authority: &Certificate,
    below: impl Iterator<Item = &'c Certificate>,
    comparisons_left: &mut usize,
) -> Result<(), PathError> {
    let Some(stated) = authority.extension::<NameConstraints>()? else { return Ok(()) };
    let (permitted, excluded) = (bases(stated.permitted_subtrees)?, bases(stated.excluded_subtrees)?);
    for certificate in below {
        for name in names(certificate)? {
            let cost = permitted.len() + excluded.len();
            *comparisons_left = comparisons_left.checked_sub(cost).ok_or_else(PathError::too_complex)?;
            // A name that cannot be compared with a subtree of its form is refused.
            let mut permitting = permitted.iter().filter(|base| name.has_form_of(base)).peekable();
            let mut excluding = excluded.iter().filter(|base| name.has_form_of(base));
            let is_permitted =
                permitting.peek().is_none() || permitting.any(|base| name.is_within(base) == Some(true));
            if !is_permitted || excluding.any(|base| name.is_within(base) != Some(false)) {
                let authority = authority.subject().common();
                return Err(PathError::Other(format!("{authority} may not certify a name in the path")));
            }
        }
    }
    Ok(())
}

fn bases(subtrees: Option<Vec<GeneralSubtree>>) -> Result<Vec<Form>, PathError> {
    let base = |subtree: GeneralSubtree| match (subtree.minimum, subtree.maximum) {
        (0, None) => Ok(Form::of(&subtree.base)),
        _ => Err(PathError::other("a name constraint has a minimum or a maximum")),
    };
    subtrees.into_iter().flatten().map(base).collect()
}

/// The subject, the e-mail addresses in it, and the alternative names.
fn names(certificate: &Certificate) -> Result<Vec<Form>, PathError> {
    let subject = certificate.parsed().tbs_certificate().subject();
    let alternative = certificate.extension::<SubjectAltName>()?.map(|names| names.0).unwrap_or_default();
    let addresses = subject.iter().filter(|attribute| attribute.oid == EMAIL_ADDRESS);
    let mut names: Vec<Form> = addresses.map(|address| Form::email(&text_of(&address.value))).collect();
    names.extend((!subject.is_empty()).then(|| Form::Directory(Folded::of(subject))));
    names.extend(alternative.iter().map(Form::of));
    Ok(names)
}

impl Form {
    fn of(name: &GeneralName) -> Self {
        match name {
            GeneralName::DirectoryName(name) => Form::Directory(Folded::of(name)),
            GeneralName::Rfc822Name(address) => Form::email(address.as_str()),
            GeneralName::DnsName(host) => Form::Dns(host.as_str().to_ascii_lowercase()),
            GeneralName::UniformResourceIdentifier(uri) => Form::Uri(uri.as_str().to_ascii_lowercase()),
            GeneralName::IpAddress(bytes) => Form::Ip(bytes.as_bytes().to_vec()),
            other => Form::Other(discriminant(other)),
        }
    }

    fn email(text: &str) -> Self {
        let (local, host) = text.rsplit_once('@').map_or((None, text), |(local, host)| (Some(local), host));
        Form::Email { local: local.map(str::to_owned), host: host.to_ascii_lowercase() }
    }

    fn has_form_of(&self, base: &Form) -> bool {
        match (self, base) {
            (Form::Other(own), Form::Other(other)) => own == other,
            _ => discriminant(self) == discriminant(base),
        }
    }

    /// `None` when that cannot be told.
    fn is_within(&self, base: &Form) -> Option<bool> {
        // A leading dot stands for every subdomain.
        let is_at = |host: &str, base: &str| host == base || (base.starts_with('.') && host.ends_with(base));
        match (self, base) {
            (Form::Directory(name), Form::Directory(base)) => Some(name.starts_with(base)),
            (Form::Email { local: local @ Some(_), host }, Form::Email { local: mailbox, host: base }) => {
                Some(is_at(host, base) && (mailbox.is_none() || mailbox == local))
            }
            (Form::Dns(host), Form::Dns(base)) => {
                let is_below = host.strip_suffix(base.as_str()).is_some_and(|labels| labels.ends_with('.'));
                Some(base.is_empty() || is_below || is_at(host, base))
            }
            (Form::Uri(uri), Form::Uri(base)) => {
                let authority = uri.split_once("://")?.1.split(['/', '?', '#']).next()?;
                let host = authority.rsplit('@').next()?.split(':').next()?;
                let is_domain = !host.starts_with('[') && host.contains(|c: char| c.is_ascii_alphabetic());
                is_domain.then(|| is_at(host, base))
            }
            (Form::Ip(address), Form::Ip(base)) => {
                let (network, mask) = base.split_at(base.len() / 2);
                let mut bytes = address.iter().zip(network).zip(mask);
                let is_same = bytes.all(|((own, other), mask)| (own ^ other) & mask == 0);
                Some(is_same && address.len() * 2 == base.len())
            }
            _ => None,
        }
    }
}
