import '../discuss/reveals.js';
import '../discuss/debate.js';
