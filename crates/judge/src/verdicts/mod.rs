//! The code that judges an answer and words its verdict. The fingerprints of labs and cached results skip this folder,
//! so nothing that they are computed from may use it.

pub mod attack;
pub mod capture;
pub mod customers;
pub mod example;
pub mod formula;
pub mod guard;
pub mod objective;
pub mod predict;
pub mod price;
pub mod replay;
pub mod report;
pub mod score;
pub mod starter;
pub mod stats;
pub mod test_file;
pub mod trial;
pub mod verdict;
pub mod watchdog;
