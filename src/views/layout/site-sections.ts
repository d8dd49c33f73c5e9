/** The sections of the site, as its header lists them. */
import type { PageId } from '../../store/route';

type NavigationPageId = 'learn' | 'play' | 'practice' | 'reference' | 'scenarios' | 'teach' | 'embed';

interface Section {
  /** The section's page ID, which is also its URL hash. */
  readonly id: NavigationPageId;
  /** The pages that belong to this section. The header highlights the section on those pages too. */
  readonly below?: readonly PageId[];
}

/** Whether the site can be embedded. A page opened from a file, such as the single-file build, can't be. */
const canEmbed = () => globalThis.location?.protocol !== 'file:';

export const siteSections = (): readonly Section[] => [
  { id: 'learn', below: ['story'] },
  { id: 'play' },
  { id: 'practice', below: ['quiz', 'round', 'challenge', 'server', 'puzzle', 'write'] },
  { id: 'reference', below: ['summary', 'questions', 'lab'] },
  { id: 'scenarios', below: ['example'] },
  { id: 'teach' },
  ...(canEmbed() ? [{ id: 'embed' } as const] : []),
];

export const sectionOfPage = (page: PageId): Section | undefined =>
  siteSections().find(({ id, below = [] }) => [id, ...below].includes(page));

/** The sections as links, for menus. */
export const availablePages = () => siteSections().map(({ id }) => ({ id, href: `#${id}` }));
