//! Local reconstruction codes (LRC): storage overhead, repair cost and recoverable failure patterns.

use crate::binomial::choose;
use crate::{Model, count, exactly, out};

/// `data` blocks in `groups` of equal size, each with one parity of its own, and `global` parities over all. Without
/// groups it is a Reed–Solomon code.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LocalCode {
    /// Blocks of data.
    pub data: u32,
    /// Groups; each has as many blocks of data as the others, and one parity.
    pub groups: u32,
    /// Parities over all data.
    pub global: u32,
}

impl LocalCode {
    /// All blocks.
    pub fn blocks(&self) -> u32 {
        self.data + self.groups + self.global
    }

    /// Blocks that are read to repair one block of data.
    pub fn reads(&self) -> u32 {
        self.data.checked_div(self.groups).unwrap_or(self.data)
    }

    /// The fraction of patterns of `lost` blocks that are recoverable in principle, counted by dynamic programming.
    ///
    /// Each group repairs one loss locally. The remaining losses must not outnumber the surviving global parities.
    ///
    /// Source: Huang et al., *Erasure Coding in Windows Azure Storage*, 2012, section 2.2 (86% of four losses for 6 +
    /// 2 + 2).
    pub fn survived(&self, lost: u32) -> f64 {
        let size = |n: u32| n as usize;
        // ways[l][o]: ways to lose l blocks so that o of them are left over.
        let mut ways = vec![vec![0.0; size(lost) + 1]; size(lost) + 1];
        ways[0][0] = 1.0;
        let mut add = |blocks: u32, own: u32| {
            let before = ways.clone();
            for row in &mut ways {
                row.fill(0.0);
            }
            for (l, row) in before.iter().enumerate() {
                for (o, many) in row.iter().enumerate().filter(|(_, many)| **many > 0.0) {
                    for more in 0..=blocks.min(lost - l as u32) {
                        let left = o + size(more.saturating_sub(own));
                        ways[l + size(more)][left] += many * choose(f64::from(blocks), f64::from(more));
                    }
                }
            }
        };
        for _ in 0..self.groups {
            add(self.reads() + 1, 1);
        }
        if self.groups == 0 {
            add(self.data, 0);
        }
        add(self.global, 0);
        let good: f64 = ways[size(lost)].iter().take(size(self.global) + 1).sum();
        good / choose(f64::from(self.blocks()), f64::from(lost))
    }
}

/// `durability.local_code`
pub static LOCAL_CODE: Model = Model {
    id: "durability.local_code",
    title: "What do local parity blocks change in an erasure code?",
    tex: r"r = \frac{k+l+g}{k}, \qquad \text{reads} = \frac{k}{l}, \qquad \sum_{j=1}^{l} \max(0, f_j - 1) + f_0 \le g, \quad \sum_j f_j = f",
    source: "huang2012 section 2",
    inputs: &[
        count("data", "k", "Data blocks", (1.0, 8.0, 60.0)),
        count(
            "groups",
            "l",
            "Groups with a local parity block (0 for none)",
            (0.0, 2.0, 20.0),
        ),
        count("global", "g", "Global parity blocks", (0.0, 3.0, 20.0)),
        count("lost", "f", "Blocks lost", (0.0, 4.0, 20.0)),
    ],
    outputs: &[
        out("weight", "Bytes stored per byte of data", "", 3),
        out("reads", "Blocks read to repair one block", "", 0),
        out("survived", "Combinations of lost blocks that are recoverable", "%", 2),
    ],
    run: |values| {
        let [data, groups, global, lost] = exactly(values)?.map(|v| v as u32);
        if groups > 0 && data % groups != 0 {
            return Err(format!(
                "{data} blocks cannot be divided into {groups} groups of equal size"
            ));
        }
        let code = LocalCode { data, groups, global };
        if lost > code.blocks() {
            return Err(format!("there are only {} blocks", code.blocks()));
        }
        Ok(vec![
            f64::from(code.blocks()) / f64::from(data),
            f64::from(code.reads()),
            100.0 * code.survived(lost),
        ])
    },
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_exhaustive_enumeration() {
        let code = LocalCode { data: 6, groups: 2, global: 2 };
        // Blocks 0–3 and 4–7 are the groups, each with its parity; 8 and 9 are global.
        for lost in 0..=10u32 {
            let (mut good, mut all) = (0, 0);
            for pattern in (0..1u32 << 10).filter(|p| p.count_ones() == lost) {
                let left = |mask: u32| (pattern & mask).count_ones().saturating_sub(1);
                all += 1;
                good += u32::from(left(0xF) + left(0xF0) + (pattern >> 8).count_ones() <= 2);
            }
            let share = f64::from(good) / f64::from(all);
            assert!((code.survived(lost) - share).abs() < 1e-12, "{lost} lost");
        }
        assert_eq!((code.survived(4) * 100.0).round(), 86.0);
    }

    #[test]
    fn without_groups_it_survives_as_many_losses_as_it_has_parities() {
        let code = LocalCode { data: 10, groups: 0, global: 4 };
        assert_eq!(code.reads(), 10);
        for lost in 0..=14 {
            assert!(
                (code.survived(lost) - f64::from(u8::from(lost <= 4))).abs() < 1e-12,
                "{lost} lost"
            );
        }
    }

    #[test]
    fn groups_are_of_equal_size() {
        assert!(
            LOCAL_CODE
                .call(&[10.0, 3.0, 2.0, 1.0])
                .unwrap_err()
                .contains("3 groups")
        );
        assert!(LOCAL_CODE.call(&[2.0, 1.0, 1.0, 5.0]).unwrap_err().contains("only 4"));
    }
}
