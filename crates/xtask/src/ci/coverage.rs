//! How much a check covers. CI runs a sample, and the nightly `release` part runs the same check in full.

use crate::repo::Release;
use xshell::Shell;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Coverage {
    Sample,
    Full,
}

impl Coverage {
    /// A sample is the oldest and the newest.
    pub(super) fn releases<'a>(self, releases: impl IntoIterator<Item = &'a Release>) -> Vec<&'a Release> {
        let releases = Vec::from_iter(releases);
        match (self, &releases[..]) {
            (Self::Sample, &[oldest, .., newest]) => vec![oldest, newest],
            _ => releases,
        }
    }

    /// Tells the scripts and programs that compare the modules with native code.
    pub(super) fn export(self, sh: &Shell) {
        sh.set_var("DSR_SAMPLE", if self == Self::Sample { "1" } else { "" });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::repo::RELEASES;

    #[test]
    fn a_sample_of_releases_is_the_oldest_and_the_newest() {
        let versions = |coverage: Coverage, count| {
            Vec::from_iter(
                coverage
                    .releases(&RELEASES[..count])
                    .iter()
                    .map(|release| release.version),
            )
        };
        assert_eq!(versions(Coverage::Sample, 3), ["0.1.0", "0.3.0"]);
        assert_eq!(versions(Coverage::Sample, 1), ["0.1.0"]);
        assert_eq!(versions(Coverage::Full, 3), ["0.1.0", "0.2.0", "0.3.0"]);
    }
}
