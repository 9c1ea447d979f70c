import '../deck/main.js';
