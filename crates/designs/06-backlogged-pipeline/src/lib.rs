//! Design 06. Its code has not moved here from the `designs` crate yet.
