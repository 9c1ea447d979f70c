// Hides the single-page book until it is parsed. Otherwise the browser restyles all of it after every chunk.
const { classList } = document.documentElement;
if (classList.contains('print-page') && document.readyState === 'loading') {
  classList.add('is-parsing');
  document.addEventListener('readystatechange', () => classList.remove('is-parsing'), { once: true });
}
