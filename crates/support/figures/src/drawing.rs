//! The [`Drawing`] trait, which gives figures a common interface.

use crate::{About, Bars, Columns, Distribution, Heatmap, Lanes, Scatter, SpaceTime, Svg, TimeSeries};

/// A figure that renders as SVG at any width and as an accessible table.
pub trait Drawing {
    /// Draws it for a width in CSS pixels.
    fn draw(&self, width: f64) -> Svg;
    /// Column headers of the accessible table.
    fn head(&self) -> Vec<String>;
    /// The table's rows, each starting with its header cell.
    fn rows(&self) -> Vec<Vec<String>>;
    /// The highlighted interval in simulated seconds, if any.
    fn marked(&self) -> Option<(f64, f64)> {
        None
    }
    /// Removes a line, bar, strip or highlighted point. Returns whether the figure had one at that index.
    fn remove_series(&mut self, _index: usize) -> bool {
        false
    }
    /// The name of a line, bar or strip.
    fn series_name(&mut self, _index: usize) -> Option<&mut String> {
        None
    }
    /// Renames the lines, bars or strips in order, and removes each one whose new name is empty. Returns whether the
    /// figure had one for every name.
    fn relabel(&mut self, names: &[String]) -> bool {
        let mut has_all = true;
        // Removing a series renumbers those after it, so the last goes first.
        for (index, name) in names.iter().enumerate().rev() {
            match self.series_name(index) {
                None => has_all = false,
                Some(_) if name.is_empty() => has_all &= self.remove_series(index),
                Some(old) => old.clone_from(name),
            }
        }
        has_all
    }
    /// Replaces the title and description of a figure whose series can be removed.
    fn redescribe(&mut self, _title: &str, _description: &str) {}
    /// Ends the time axis at `end`, in the axis's unit. Returns whether the figure supports that.
    fn end_at(&mut self, _end: f64) -> bool {
        false
    }
}

macro_rules! drawing {
    ($figure:ty, $head:expr, $rows:expr $(, remove $remove:expr)? $(, name $list:ident.$name:tt)? $(, marked $marked:expr, end_at $end_at:expr)?) => {
        impl Drawing for $figure {
            fn draw(&self, width: f64) -> Svg {
                <$figure>::draw(self, width)
            }

            fn head(&self) -> Vec<String> {
                let head: fn(&$figure) -> Vec<String> = $head;
                head(self)
            }

            fn rows(&self) -> Vec<Vec<String>> {
                let rows: fn(&$figure) -> Vec<Vec<String>> = $rows;
                rows(self)
            }

            $(fn remove_series(&mut self, index: usize) -> bool {
                let remove: fn(&mut $figure, usize) -> bool = $remove;
                remove(self, index)
            }

            fn redescribe(&mut self, title: &str, description: &str) {
                self.about = About::new(self.about.id(), title, description);
            })?

            $(fn series_name(&mut self, index: usize) -> Option<&mut String> {
                self.$list.get_mut(index).map(|series| &mut series.$name)
            })?

            $(fn marked(&self) -> Option<(f64, f64)> {
                let marked: fn(&$figure) -> Option<(f64, f64)> = $marked;
                marked(self)
            }

            fn end_at(&mut self, end: f64) -> bool {
                $end_at(self, end);
                true
            })?
        }
    };
}

fn remove_at<T>(series: &mut Vec<T>, index: usize) -> bool {
    let exists = index < series.len();
    if exists {
        series.remove(index);
    }
    exists
}

drawing!(Bars, Bars::head, Bars::rows, remove |f, i| remove_at(&mut f.bars, i), name bars.0);
drawing!(
    Columns,
    Columns::head,
    Columns::rows,
    remove |f, i| remove_at(&mut f.strips, i),
    name strips.0
);
drawing!(
    Distribution,
    Distribution::head,
    Distribution::rows,
    remove |f, i| remove_at(&mut f.series, i),
    name series.name
);
drawing!(Heatmap, Heatmap::head, Heatmap::rows);
drawing!(Scatter, Scatter::head, Scatter::rows, remove Scatter::remove_marked);
drawing!(TimeSeries, TimeSeries::head, TimeSeries::rows, remove |f, i| remove_at(&mut f.lines, i), name lines.0, marked TimeSeries::marked, end_at TimeSeries::truncate);
drawing!(Lanes, Lanes::head, |f| {
    f.rows().into_iter().map(Vec::from).collect()
});
drawing!(SpaceTime, |_| SpaceTime::HEAD.map(String::from).to_vec(), |f| {
    f.rows().into_iter().map(Vec::from).collect()
});

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Series, Span, Tone};

    fn about() -> About {
        About::new("x", "t", "d")
    }

    fn table(figure: &dyn Drawing) -> Vec<String> {
        assert!(figure.draw(320.0).0.starts_with("<svg"));
        let head = figure.head();
        let rows = figure.rows();
        assert!(rows.iter().all(|r| r.len() == head.len()), "a cell for each column");
        std::iter::once(head).chain(rows).map(|r| r.join(" | ")).collect()
    }

    #[test]
    fn bar_table_lists_values_and_limit() {
        let bars = Bars::new(about(), "%").bar("yours", 12.5).limit("allowed", 8.0);
        assert_eq!(table(&bars), [" | value", "yours | 12.5%", "allowed | 8%"]);
    }

    #[test]
    fn missing_time_points_give_empty_cells() {
        let lines = TimeSeries::new(about(), "p90", "ms")
            .line("a", [(0.5, 20.0), (1.5, 30.0)])
            .line("b", [(1.5, 7.25)]);
        assert_eq!(
            table(&lines),
            [
                "time (s) | a: p90 | b: p90",
                "0.5 | 20\u{202f}ms | ",
                "1.5 | 30\u{202f}ms | 7.25\u{202f}ms"
            ]
        );
    }

    #[test]
    fn a_chart_can_be_cropped_to_one_series_and_period() {
        let mut lines = TimeSeries::new(about(), "load", "")
            .line("a", [(1.0, 2.0), (9.0, 3.0)])
            .line("b", [(1.0, 4.0), (9.0, 5.0)])
            .shade(1.0, 8.0, "fault");
        assert!(lines.remove_series(0) && lines.end_at(5.0));
        assert!(!lines.remove_series(1));
        assert_eq!(table(&lines), ["time (s) | b: load", "1 | 4"]);
        assert_eq!(lines.marked(), Some((1.0, 5.0)));
    }

    #[test]
    fn series_are_renamed_or_removed_by_their_original_index() {
        let mut lines = TimeSeries::new(about(), "load", "")
            .line("a", [(1.0, 2.0)])
            .line("b", [(1.0, 4.0)])
            .line("c", [(1.0, 6.0)]);
        assert!(lines.relabel(&["", "yours"].map(String::from)));
        assert_eq!(table(&lines), ["time (s) | yours: load | c: load", "1 | 4 | 6"]);
        assert!(!lines.relabel(&["x", "y", "z"].map(String::from)));
    }

    #[test]
    fn a_scatter_plot_loses_only_the_highlighted_point() {
        let mut plot = Scatter::new(about(), ("x", ""), ("y", ""))
            .point("plain", (1.0, 1.0))
            .marked("a", (2.0, 2.0), 0)
            .marked("b", (3.0, 3.0), 1);
        assert!(plot.remove_series(1) && !plot.remove_series(1));
        assert_eq!(table(&plot), [" | x | y", "plain | 1 | 1", "a | 2 | 2"]);
    }

    #[test]
    fn distribution_table_lists_percentiles() {
        let a = Series::new("a", [(10.0, 0.5), (20.0, 1.0)]).percentiles([(50.0, 10.0), (99.0, 20.0)]);
        let b = Series::new("b", []);
        let figure = Distribution::new(about(), a).and(b);
        assert_eq!(
            table(&figure),
            ["latency | a | b", "p50 | 10\u{202f}ms | ", "p99 | 20\u{202f}ms | "]
        );
    }

    #[test]
    fn heat_map_table_lists_every_cell() {
        let names = |a: &str, b: &str| vec![a.to_string(), b.to_string()];
        let map = Heatmap::new(about(), ("p99", "ms"), ("x", names("1", "2")), ("y", names("a", "b"))).values([
            Some(1.5),
            Some(20.0),
            None,
            Some(1310.0),
        ]);
        assert_eq!(
            table(&map),
            [
                "y ↓, x → | 1 | 2",
                "a | 1.5\u{202f}ms | 20\u{202f}ms",
                "b | – | 1,310\u{202f}ms"
            ]
        );
    }

    #[test]
    fn lane_table_is_chronological() {
        let lanes = Lanes::new(about()).lane("East").bar(0, 1.0, 2.0, Tone::A, "leads");
        assert_eq!(
            table(&lanes),
            ["time (s) | location | event", "1 | East | leads until 2 s"]
        );
        let diagram = SpaceTime::new(about(), &["East"])
            .span(0, 0.0, 2.0, Span::Leads, "leads")
            .mark(0, 1.0, "stops");
        assert_eq!(table(&diagram).len(), 3);
    }
}
