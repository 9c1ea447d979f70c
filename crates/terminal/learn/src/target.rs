//! Resolves the designs and steps that commands are given, by name or by path.

use crate::check::Session;
use anyhow::Result;
use workbook::steps::Target;
use workbook::typed_path;

impl Session {
    /// The name of the design, step, race or drill at a path. A name is returned unchanged.
    pub(crate) fn name_of(&self, typed: &str) -> Result<String> {
        typed_path::to_name(&self.workspace.root, &self.catalogue, typed)
    }

    /// The design or step with this name or path.
    pub(crate) fn target(&self, typed: &str) -> Result<Target> {
        self.catalogue.target(&self.name_of(typed)?)
    }
}
