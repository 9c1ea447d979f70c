// `?short` reduces a design's page to its stop in the short version. It runs before the first paint.
const view = new URLSearchParams(location.search).get('short');
if (view !== null) document.documentElement.dataset.short = view;
