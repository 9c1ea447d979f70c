//! Parses a layout's grid of ids, like CSS's `grid-template-areas`.

use crate::definition::{Diagram, Layout};
use crate::geometry::{X, Y};

/// A block of cells: the first and last column and row.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Area {
    pub(crate) first: [usize; 2],
    pub(crate) last: [usize; 2],
}

impl Area {
    fn union(self, other: Area) -> Area {
        Area {
            first: [X, Y].map(|a| self.first[a].min(other.first[a])),
            last: [X, Y].map(|a| self.last[a].max(other.last[a])),
        }
    }

    /// The number of columns or rows.
    pub(crate) fn span(self, axis: usize) -> usize {
        self.last[axis] - self.first[axis] + 1
    }

    /// Whether they have a column or row in common.
    pub(crate) fn overlaps(self, other: Area, axis: usize) -> bool {
        self.first[axis] <= other.last[axis] && other.first[axis] <= self.last[axis]
    }
}

#[derive(Debug)]
pub(crate) struct Grid {
    /// The number of columns and rows.
    pub(crate) tracks: [usize; 2],
    /// The cells of each part and boundary, in the order of [`Diagram::ids`].
    pub(crate) areas: Vec<Area>,
}

impl Grid {
    pub(crate) fn parse(diagram: &Diagram, layout: &Layout) -> Result<Grid, String> {
        let rows = layout
            .grid
            .lines()
            .map(|line| line.split_whitespace().collect::<Vec<_>>());
        let rows: Vec<Vec<&str>> = rows.filter(|row| !row.is_empty()).collect();
        let columns = rows.first().ok_or("the grid is empty")?.len();
        if let Some(row) = rows.iter().find(|row| row.len() != columns) {
            return Err(format!(
                "the row “{}” is not the same length as the first row",
                row.join(" ")
            ));
        }
        let mut with_side = layout.exits.keys().chain(layout.entries.keys());
        if let Some(id) = with_side.find(|id| diagram.ids().all(|known| known != *id)) {
            return Err(format!("“{id}” is given a side but is not a part or a boundary"));
        }
        let mut named = rows
            .iter()
            .flatten()
            .copied()
            .chain(layout.stretch.iter().map(String::as_str));
        if let Some(id) = named.find(|id| *id != "." && !diagram.has_part(id)) {
            return Err(format!("“{id}” is in the layout but not in `parts`"));
        }
        let areas = diagram.parts.iter().map(|part| area(&rows, &part.id));
        let mut areas = areas.collect::<Result<Vec<_>, _>>()?;
        for boundary in &diagram.boundaries {
            let members = boundary.contains.iter().map(|id| areas[diagram.index(id)]);
            let area = members.reduce(Area::union).expect("boundaries are validated first");
            // Earlier areas include every boundary that this one can contain.
            let mut covered = diagram
                .ids()
                .zip(&areas)
                .filter(|(_, a)| a.overlaps(area, X) && a.overlaps(area, Y));
            if let Some((id, _)) = covered.find(|(id, _)| !diagram.encloses(boundary, id)) {
                return Err(format!(
                    "the boundary “{}” covers “{id}”, which it doesn't contain",
                    boundary.id
                ));
            }
            areas.push(area);
        }
        Ok(Grid { tracks: [columns, rows.len()], areas })
    }
}

fn area(rows: &[Vec<&str>], id: &str) -> Result<Area, String> {
    let all = (0..rows.len()).flat_map(|y| (0..rows[y].len()).map(move |x| [x, y]));
    let cells: Vec<Area> = all
        .filter(|&[x, y]| rows[y][x] == id)
        .map(|at| Area { first: at, last: at })
        .collect();
    let area = cells
        .iter()
        .copied()
        .reduce(Area::union)
        .ok_or_else(|| format!("“{id}” is missing from the grid"))?;
    if cells.len() != area.span(X) * area.span(Y) {
        return Err(format!("the cells of “{id}” do not form a rectangle"));
    }
    Ok(area)
}
