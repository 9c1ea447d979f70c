import '../room.js';
