import '../worksheet.js';
import '../evaluate/main.js';
