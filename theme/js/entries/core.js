// Every page loads this first. Other bundles link to the modules that it re-exports, so a page has one instance of each.
export * from '../common/late.js';
export * from '../common/make.js';
export * from '../common/migrate.js';
export * from '../common/set-text.js';
export * from '../common/store.js';
export * from '../common/values.js';
export * from '../engine.js';
export * from '../essay/play-only.js';
export * from '../essay/tab-flag.js';
export * from '../worksheets/gates.js';
export * from '../progress.js';
export * from '../reader-view.js';
export * from '../short-version/view.js';

import '../book.js';
import '../code.js';
import '../hosts.js';
import '../link-notes.js';
import '../image-labels.js';
import '../search/panel.js';
import '../short-version/default-route.js';
import '../slider-touch.js';
