import '../booklet/main.js';
