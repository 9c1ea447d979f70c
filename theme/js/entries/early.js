import '../early.js';
import '../print-page.js';
