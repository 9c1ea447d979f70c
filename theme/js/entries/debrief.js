import '../debrief.js';
import '../worksheets/own-verdict.js';
