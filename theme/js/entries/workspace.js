import '../workspace/main.js';
