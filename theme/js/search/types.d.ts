/** A heading, or the summary of an essay's fold, and the plain text below it. */
interface SearchSection {
  anchor: string;
  title: string;
  body: string;
  isFold?: boolean;
  /** The names of the sources that it cites. */
  sources?: string;
  /** For an entry of "Start from your problem", the URL of the section that it says to read. */
  read?: string;
}

/** A page as `site/search_index.rs` writes it. */
interface SearchPage {
  url: string;
  /** Its name in the contents, after those of its parents. */
  path: string[];
  /** For an essay, what stands in for its claim. */
  neutralTitle?: string;
  sections: SearchSection[];
}

/** A page or race that is found only by name, as `site/search_index/listed.rs` writes it. */
interface ListedPage {
  url: string;
  title: string;
  warning?: string;
  /** Those that can't be read from its URL or title. */
  names?: string[];
}

/** The parts of elasticlunr's index that we use. */
interface SearchEngine {
  addField(name: string): SearchEngine;
  saveDocument(isSaved: boolean): SearchEngine;
  addDoc(doc: { id: number; title: string[]; body: string[]; breadcrumbs: string[] }): void;
  search(query: { any: string[] }, options: object): { ref: string; score: number }[];
}

declare const elasticlunr: {
  Index: new () => SearchEngine;
  tokenizer(terms: string[]): string[];
  stemmer(word: string): string;
  stopWordFilter(word: string): string | undefined;
};

interface Window {
  /** After a plain `mdbook build`, mdBook's index script fills this in. */
  search: {
    index: { documentStore: { docs: Record<number, { title: string; body: string; breadcrumbs: string }> } };
    doc_urls: string[];
  };
}

/** A possible result: a section of a page, or a glossary term. */
interface SearchPlace {
  url: string;
  kind: 'Design' | 'Primer' | 'Term' | 'Page' | 'Essay' | 'Debrief';
  /** The words of its title, and of each of a term's other names. */
  names: string[][];
  /** Whether it stands for a whole design, page or term. */
  isTop: boolean;
  isFold?: boolean;
  /** What a result shows. */
  title: string;
  breadcrumbs: string[];
  body: string;
  /** What is indexed: the section and its page's path, as the build wrote them. */
  indexed: { title: string; body: string; breadcrumbs: string };
  read?: string;
  essay?: { claim: string; neutralTitle: string };
}
