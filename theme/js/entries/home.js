import '../home/main.js';
