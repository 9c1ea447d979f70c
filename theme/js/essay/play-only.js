// The query that hides an essay, and leaves only its races. Such a visit doesn't count as reading the essay, or as
// passing its gate.

export const PLAY_ONLY = '?play';

export const isPlayOnly = () => new URLSearchParams(location.search).has(PLAY_ONLY.slice(1));
