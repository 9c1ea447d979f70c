import '../drills/main.js';
