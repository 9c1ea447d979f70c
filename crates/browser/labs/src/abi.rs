//! The C ABI that passes strings through WebAssembly linear memory.
//!
//! The caller writes a request into a buffer from [`alloc`], passes it to [`call`], reads the length-prefixed UTF-8
//! response, and frees both buffers with [`release`]. `step-runner` also compiles this file, with its own `handle`.
#![allow(unsafe_code)]

use std::alloc::{Layout, alloc as allocate, dealloc, handle_alloc_error};

/// Buffers are aligned so that the length prefix can be read in place.
const ALIGN: usize = 4;

fn layout(len: usize) -> Layout {
    // Zero-sized allocations are not allowed.
    Layout::from_size_align(len.max(1), ALIGN).expect("a length that fits into memory")
}

/// Allocates `len` uninitialised bytes, which the caller must fill before they are read.
#[cfg_attr(target_arch = "wasm32", unsafe(no_mangle))]
pub extern "C" fn alloc(len: usize) -> *mut u8 {
    let layout = layout(len);
    // SAFETY: the layout's size is not zero.
    let at = unsafe { allocate(layout) };
    if at.is_null() {
        handle_alloc_error(layout);
    }
    at
}

/// Frees a buffer from [`alloc`] or [`call`].
///
/// # Safety
/// `at` must come from `alloc(len)`, or from `call` with `len` = 4 + the response's length, and not be freed yet.
#[cfg_attr(target_arch = "wasm32", unsafe(no_mangle))]
pub unsafe extern "C" fn release(at: *mut u8, len: usize) {
    // SAFETY: the caller guarantees that the block is live and was allocated with this layout.
    unsafe { dealloc(at, layout(len)) }
}

/// Handles the request at `at`. Returns a little-endian `u32` length followed by UTF-8; release it with 4 + length.
///
/// # Safety
/// `at` must come from `alloc(len)`, with all `len` bytes initialised.
#[cfg_attr(target_arch = "wasm32", unsafe(no_mangle))]
pub unsafe extern "C" fn call(at: *const u8, len: usize) -> *mut u8 {
    // SAFETY: by contract `len` bytes at `at` are allocated and written; nobody writes to them during this call.
    let request = unsafe { std::slice::from_raw_parts(at, len) };
    let response = match std::str::from_utf8(request) {
        Ok(text) => crate::handle(text),
        Err(_) => r#"{"error":"the request is not UTF-8"}"#.to_string(),
    };
    let length = u32::try_from(response.len()).expect("an answer below 4 GB");
    let out = alloc(4 + response.len());
    // SAFETY: `out` has 4 + response.len() bytes, freshly allocated, so it cannot overlap either source.
    unsafe {
        std::ptr::copy_nonoverlapping(length.to_le_bytes().as_ptr(), out, 4);
        std::ptr::copy_nonoverlapping(response.as_ptr(), out.add(4), response.len());
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Calls the ABI as the worker does.
    fn ask(request: &[u8]) -> String {
        let at = alloc(request.len());
        // SAFETY: `at` has request.len() bytes; each block is released once, with its own length.
        unsafe {
            std::ptr::copy_nonoverlapping(request.as_ptr(), at, request.len());
            let response = call(at, request.len());
            release(at, request.len());
            let mut length = [0; 4];
            std::ptr::copy_nonoverlapping(response, length.as_mut_ptr(), 4);
            let length = u32::from_le_bytes(length) as usize;
            let text = std::slice::from_raw_parts(response.add(4), length).to_vec();
            release(response, 4 + length);
            String::from_utf8(text).expect("answers are UTF-8")
        }
    }

    #[test]
    fn a_request_round_trips_through_linear_memory() {
        assert!(ask(br#"{"op":"labs"}"#).starts_with(r#"{"labs":["#));
    }

    #[test]
    fn empty_and_invalid_requests_return_errors() {
        assert!(ask(b"").contains(r#""error":"#));
        assert_eq!(ask(&[0xff, 0xfe]), r#"{"error":"the request is not UTF-8"}"#);
    }
}
