//! `knack`: see `knack --help`.

use knackmesh_node::app_files::BuiltIn;

/// Here, so that programs which use the library do not carry the phone app.
static PHONE_APP: BuiltIn = include!(concat!(env!("OUT_DIR"), "/phone_app.rs"));

fn main() -> std::process::ExitCode {
    PHONE_APP.register();
    knackmesh::cli::main()
}
