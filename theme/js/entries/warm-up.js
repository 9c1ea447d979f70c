import '../warm-up/main.js';
