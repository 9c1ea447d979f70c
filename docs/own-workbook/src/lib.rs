//! A workbook about a supermarket, judged by the engine of *Distributed Systems Reasoning*.

pub mod answer;
pub mod judged;
pub mod shop;
