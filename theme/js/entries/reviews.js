import '../reviews/main.js';
