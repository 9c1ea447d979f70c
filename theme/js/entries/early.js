import '../early.js';
