// The query that hides an essay, and leaves only its races.

export const PLAY_ONLY = '?play';

export const isPlayOnly = () => new URLSearchParams(location.search).has(PLAY_ONLY.slice(1));
