// Hides the single-page book while it loads. Otherwise every chunk of HTML and every widget restyles all of it.
const { classList } = document.documentElement;
if (classList.contains('print-page') && document.readyState === 'loading') {
  classList.add('is-loading-book');
  document.addEventListener('DOMContentLoaded', () => classList.remove('is-loading-book'));
}
