//! Struct update syntax across crates, which Rust refuses for `#[non_exhaustive]` types.

/// `update!(Publish { lease_ms, ..Publish::default() })` is that expression, also outside the type's crate.
#[macro_export]
macro_rules! update {
    ($kind:path { $($field:ident $(: $value:expr)?,)* ..$base:expr }) => {{
        // The fields first, as in a struct expression: they may read the base.
        let ($($field,)* mut updated) = ($($crate::update!(@value $field $($value)?),)* $base);
        let _: &$kind = &updated;
        $(updated.$field = $field;)*
        updated
    }};
    (@value $field:ident) => { $field };
    (@value $field:ident $value:expr) => { $value };
}
