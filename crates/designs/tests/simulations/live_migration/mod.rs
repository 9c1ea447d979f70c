//! Design 19: Moving a live database.

mod feedback;
mod model;
mod ordering;
mod slow_dns;
mod steps;
mod timing;
