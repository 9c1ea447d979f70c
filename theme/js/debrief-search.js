// Turns the debriefs' text into search results, each of which knows whether the reader has unlocked it.
(() => {
  /** @typedef {{anchor: string, title: string, body: string}} Section */
  const { store, make } = dsr;

  /** @param {string} innerHTML */
  const decode = innerHTML => make('textarea', { innerHTML }).value;

  /** @param {[string, Section[], boolean]} debrief */
  function placesOf([page, sections, assessed]) {
    const [number = ''] = /\d\d/.exec(page) ?? [];
    const isDrill = page.startsWith('drills/');
    const isUnlocked = () =>
      isDrill
        ? dsr.progress.listed('dsr.solved').has(`drills/${number}`)
        : dsr.spoilers.areUnlocked(number, assessed) || store.get(`dsr.show.debrief.${number}`) === '1';
    return sections.map(section => {
      const [title, body] = [section.title || 'Debrief', section.body].map(decode);
      const anchor = section.anchor || (isDrill ? 'debrief' : 'content');
      return {
        url: `${page}#${anchor}`,
        page,
        title,
        body,
        text: `${title} ${body}`.toLowerCase(),
        where: [`${isDrill ? 'Drill' : 'Design'} ${number}`],
        isUnlocked,
      };
    });
  }

  /** @param {string} src */
  window.dsr.loadDebriefs = async src => {
    await dsr.late.script(src);
    return window.dsr.debriefs.flatMap(placesOf);
  };
})();
