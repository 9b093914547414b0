//! Job titles and occupation vectors.
