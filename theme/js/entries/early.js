import '../early.js';
import '../print-page.js';
import '../brief-only.js';
import '../short-version/early.js';
import '../essay/early.js';
import '../essay/mark-links.js';
