import '../live/main.js';
