import '../widgets.js';
