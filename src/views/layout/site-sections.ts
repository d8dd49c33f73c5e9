/** The sections of the site, as its header lists them. */
import type { PageId } from '../../store/route';

export type NavigationPageId = 'learn' | 'games' | 'reference' | 'teach' | 'embed';

interface Section {
  /** The header leads to the first. Each is at `#` and its id. */
  readonly pages: readonly NavigationPageId[];
  /** The pages that these lead to, for which the header highlights this section too. */
  readonly below?: readonly PageId[];
}

/** The single-file build cannot be embedded. */
const canEmbed = () => window.location.protocol !== 'file:';

export const siteSections = (): readonly Section[] => [
  { pages: ['learn'], below: ['story', 'quiz'] },
  { pages: ['games'], below: ['play', 'puzzle', 'example'] },
  { pages: ['reference'], below: ['summary', 'questions', 'lab', 'write'] },
  { pages: canEmbed() ? ['teach', 'embed'] : ['teach'] },
];

export const sectionOfPage = (page: PageId): Section | undefined =>
  siteSections().find(({ pages, below = [] }) => [...pages, ...below].includes(page));

/** For menus, which name every page. */
export const availablePages = () => siteSections().flatMap(({ pages }) => pages.map((id) => ({ id, href: `#${id}` })));
