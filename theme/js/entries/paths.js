import '../paths/bar.js';
