import '../interactive/main.js';
