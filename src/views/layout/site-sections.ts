/** The sections of the site, as its header lists them. */
import type { PageId } from '../../store/route';

type NavigationPageId = 'learn' | 'games' | 'reference' | 'teach' | 'embed';

interface Section {
  /** Its page is at `#` followed by this id. */
  readonly id: NavigationPageId;
  /** The pages that it leads to, for which the header highlights this section too. */
  readonly below?: readonly PageId[];
}

/** The single-file build cannot be embedded. */
const canEmbed = () => globalThis.location?.protocol !== 'file:';

export const siteSections = (): readonly Section[] => [
  { id: 'learn', below: ['story', 'quiz'] },
  { id: 'games', below: ['play', 'puzzle', 'example'] },
  { id: 'reference', below: ['summary', 'questions', 'lab', 'write'] },
  { id: 'teach' },
  ...(canEmbed() ? [{ id: 'embed' } as const] : []),
];

export const sectionOfPage = (page: PageId): Section | undefined =>
  siteSections().find(({ id, below = [] }) => [id, ...below].includes(page));

/** For menus, which name every page. */
export const availablePages = () => siteSections().map(({ id }) => ({ id, href: `#${id}` }));
