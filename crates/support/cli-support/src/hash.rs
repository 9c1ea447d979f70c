//! FNV-1a content hashes. They are stored in files, so they must not vary with the platform or Rust version.

use std::hash::Hasher;

/// The 64-bit hash of `bytes`, in hexadecimal.
pub fn fnv64(bytes: &[u8]) -> String {
    let mut hasher = fnv::FnvHasher::default();
    hasher.write(bytes);
    format!("{:016x}", hasher.finish())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_the_reference_vectors() {
        assert_eq!(fnv64(b"a"), "af63dc4c8601ec8c");
        assert_eq!(fnv64(b"foobar"), "85944171f73967e8");
    }
}
