import '../kept.js';
