import '../system/main.js';
