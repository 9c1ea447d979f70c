//! Unit types for sizes and prices, which can't be mixed up, and a constructor for durations in minutes.

use std::fmt;
use std::iter::Sum;
use std::ops::{Add, AddAssign, Div, Mul};

/// An amount of data or memory, in bytes. Units are decimal: 1 KB is 1,000 bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, PartialOrd)]
pub struct Bytes(pub f64);

/// A size in bytes: `bytes(536)`.
pub fn bytes(value: impl Into<f64>) -> Bytes {
    Bytes(value.into())
}

/// A size in kilobytes (10³ bytes): `kb(80)`.
pub fn kb(value: impl Into<f64>) -> Bytes {
    Bytes(value.into() * 1e3)
}

/// A size in gigabytes (10⁹ bytes): `gb(48)`.
pub fn gb(value: impl Into<f64>) -> Bytes {
    Bytes(value.into() * 1e9)
}

/// A size in terabytes (10¹² bytes): `tb(36)`.
pub fn tb(value: impl Into<f64>) -> Bytes {
    Bytes(value.into() * 1e12)
}

impl Bytes {
    /// The amount in GB.
    pub fn as_gb(self) -> f64 {
        self.0 / 1e9
    }

    /// The amount in TB.
    pub fn as_tb(self) -> f64 {
        self.0 / 1e12
    }
}

impl Add for Bytes {
    type Output = Bytes;
    fn add(self, other: Bytes) -> Bytes {
        Bytes(self.0 + other.0)
    }
}

impl AddAssign for Bytes {
    fn add_assign(&mut self, other: Bytes) {
        self.0 += other.0;
    }
}

impl Sum for Bytes {
    fn sum<I: Iterator<Item = Bytes>>(all: I) -> Bytes {
        all.fold(Bytes(0.0), Add::add)
    }
}

/// Scales a size: `tb(3) * 2.0`.
impl Mul<f64> for Bytes {
    type Output = Bytes;
    fn mul(self, by: f64) -> Bytes {
        Bytes(self.0 * by)
    }
}

/// Multiplies a count by a size: `450e6 * kb(80)`.
impl Mul<Bytes> for f64 {
    type Output = Bytes;
    fn mul(self, of: Bytes) -> Bytes {
        Bytes(self * of.0)
    }
}

/// The ratio of two sizes: `tb(36) / kb(80)` is a plain number.
impl Div for Bytes {
    type Output = f64;
    fn div(self, by: Bytes) -> f64 {
        self.0 / by.0
    }
}

/// Divides a size: `tb(36) / 3.0`.
impl Div<f64> for Bytes {
    type Output = Bytes;
    fn div(self, by: f64) -> Bytes {
        Bytes(self.0 / by)
    }
}

impl fmt::Display for Bytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (value, unit) = match self.0 {
            b if b >= 1e12 => (b / 1e12, "TB"),
            b if b >= 1e9 => (b / 1e9, "GB"),
            b if b >= 1e6 => (b / 1e6, "MB"),
            b if b >= 1e3 => (b / 1e3, "KB"),
            b => (b, "bytes"),
        };
        let digits = usize::from(value < 10.0 && value.fract() != 0.0);
        write!(f, "{value:.digits$} {unit}")
    }
}

/// An amount of money.
#[derive(Clone, Copy, Debug, Default, PartialEq, PartialOrd)]
pub struct Dollars(pub f64);

/// An amount in dollars: `dollars(62_000)`.
pub fn dollars(value: impl Into<f64>) -> Dollars {
    Dollars(value.into())
}

impl Add for Dollars {
    type Output = Dollars;
    fn add(self, other: Dollars) -> Dollars {
        Dollars(self.0 + other.0)
    }
}

impl AddAssign for Dollars {
    fn add_assign(&mut self, other: Dollars) {
        self.0 += other.0;
    }
}

impl Sum for Dollars {
    fn sum<I: Iterator<Item = Dollars>>(all: I) -> Dollars {
        all.fold(Dollars(0.0), Add::add)
    }
}

impl Mul<f64> for Dollars {
    type Output = Dollars;
    fn mul(self, by: f64) -> Dollars {
        Dollars(self.0 * by)
    }
}

impl Div<f64> for Dollars {
    type Output = Dollars;
    fn div(self, by: f64) -> Dollars {
        Dollars(self.0 / by)
    }
}

impl fmt::Display for Dollars {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "${}", figures::number(self.0, 0, ""))
    }
}

/// A duration in minutes: `mins(30)`.
pub const fn mins(minutes: u64) -> sim::Time {
    sim::secs(minutes.saturating_mul(60))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn huge_durations_saturate() {
        assert_eq!(mins(u64::MAX), sim::secs(u64::MAX));
    }

    #[test]
    fn amounts_multiply_and_divide_to_what_they_should_be() {
        assert_eq!(450e6 * kb(80), tb(36));
        assert_eq!(tb(36) / kb(80), 450e6);
        assert_eq!(tb(36) / 12.0 + tb(3) * 2.0, tb(9));
        assert_eq!((gb(48).as_gb(), tb(3).as_tb()), (48.0, 3.0));
        assert_eq!(dollars(10) * 2.0 + dollars(5) / 2.0, dollars(22.5));
    }

    #[test]
    fn amounts_accumulate() {
        let (mut size, mut price) = (gb(1), dollars(1));
        size += [gb(2), gb(3)].into_iter().sum();
        price += [dollars(2), dollars(3)].into_iter().sum();
        assert_eq!((size, price), (gb(6), dollars(6)));
    }

    #[test]
    fn amounts_print_in_the_unit_that_fits() {
        let texts = [bytes(536), kb(80), gb(2.25), gb(48), tb(36)].map(|b| b.to_string());
        assert_eq!(texts, ["536 bytes", "80 KB", "2.2 GB", "48 GB", "36 TB"]);
        assert_eq!(dollars(51_120).to_string(), "$51,120");
    }
}
