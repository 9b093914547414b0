//! What Linux, macOS and Windows have, and a browser lacks: threads, sockets, locks, disks and certificate authorities.

use std::{fs::File, io, net::IpAddr, path::Path, sync::LazyLock};

use fs4::fs_std::FileExt;
use tokio::task::JoinHandle;

use crate::simulation::{self, coroutine};

static SYSTEM: LazyLock<Vec<Vec<u8>>> = LazyLock::new(|| {
    let loaded = rustls_native_certs::load_native_certs();
    for error in &loaded.errors {
        tracing::warn!(%error, "some of the system's certificate authorities were not read");
    }
    let is_usable = |certificate: &_| rustls::RootCertStore::empty().add(Clone::clone(certificate)).is_ok();
    loaded.certs.into_iter().filter(is_usable).map(|certificate| certificate.to_vec()).collect()
});

/// Runs `work` on a thread that may block.
pub fn spawn_blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> JoinHandle<T> {
    match simulation::current() {
        Some(simulation) => coroutine::spawn(&simulation, Box::new(work)),
        None => tokio::task::spawn_blocking(work),
    }
}

/// The system's root certificates as DER, or those in `SSL_CERT_FILE` and `SSL_CERT_DIR` if either is set. They are read
/// once, and rustls accepts each of them.
pub fn system_authorities() -> &'static [Vec<u8>] {
    &SYSTEM
}

/// Locks a file until it is closed. Returns `false` while somebody else holds the lock.
///
/// # Errors
/// When the drive has no locks.
pub fn lock(file: &File) -> io::Result<bool> {
    file.try_lock_exclusive()
}

/// The free and the total bytes of the disk that has `path`; `None` where the system does not say.
pub fn disk_space(path: &Path) -> Option<(u64, u64)> {
    let disk = fs4::statvfs(path).ok()?;
    Some((disk.available_space(), disk.total_space()))
}

/// Makes a file occupy `bytes` of its disk, or as many as are free, and returns how many it has.
pub fn set_aside(path: &Path, bytes: u64) -> io::Result<u64> {
    const STEP_MIN: u64 = 4096;
    let file = super::private_file().truncate(false).open(path)?;
    let (mut held, mut step) = (file.allocated_size()?, bytes);
    while held < bytes && step >= STEP_MIN {
        step = step.min(bytes - held).next_multiple_of(STEP_MIN);
        match allocate(&file, held, step) {
            Ok(()) => held += step,
            Err(e) if matches!(e.kind(), io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded) => {
                step /= 2
            }
            Err(e) => return Err(e),
        }
    }
    file.allocated_size()
}

/// The file stays empty, so that a copy of its folder costs nothing.
#[cfg(target_os = "linux")]
fn allocate(file: &File, offset: u64, length: u64) -> io::Result<()> {
    Ok(rustix::fs::fallocate(file, rustix::fs::FallocateFlags::KEEP_SIZE, offset, length)?)
}

#[cfg(not(target_os = "linux"))]
fn allocate(file: &File, offset: u64, length: u64) -> io::Result<()> {
    FileExt::allocate(file, offset + length)
}

pub async fn resolve(domain: &str) -> io::Result<Vec<IpAddr>> {
    if domain == "localhost" || domain.ends_with(".localhost") {
        return Ok(vec![IpAddr::from([127, 0, 0, 1])]);
    }
    // A simulation has no DNS.
    if simulation::current().is_some() {
        return domain.parse().map(|address| vec![address]).map_err(|_| io::ErrorKind::NotFound.into());
    }
    Ok(tokio::net::lookup_host((domain, 0)).await?.map(|address| address.ip()).collect())
}

/// Whether a TCP connection is accepted.
pub async fn probe_port(domain: &str, port: u16) -> io::Result<()> {
    if simulation::current().is_some() {
        return Err(io::ErrorKind::Unsupported.into());
    }
    let host = if domain.ends_with(".localhost") { "localhost" } else { domain };
    tokio::net::TcpStream::connect((host, port)).await.map(drop)
}
