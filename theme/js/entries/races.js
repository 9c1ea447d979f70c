import '../races/main.js';
