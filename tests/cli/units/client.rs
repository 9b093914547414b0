//! The unit tests of `src/client`.

mod certificates;
mod console;
mod cvs;
mod evidence;
mod hub;
mod issuer;
mod posting_files;
mod posting_index;
mod readers;
mod staff;
mod training;
mod workflows;
