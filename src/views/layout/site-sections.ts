/** The sections of the site, as its header lists them. */
import type { PageId } from '../../store/route';

interface Section {
  readonly id: 'learn' | 'play' | 'questions' | 'lab' | 'teach';
  /** The header leads to the first. Each is at `#` and its id. */
  readonly pages: readonly NavigationPageId[];
  /** Subpages, for which the header highlights this section too. */
  readonly below?: readonly PageId[];
}

export type NavigationPageId =
  | 'learn'
  | 'play'
  | 'example'
  | 'challenges'
  | 'summary'
  | 'levels'
  | 'write'
  | 'questions'
  | 'lab'
  | 'teach'
  | 'embed';

/** The single-file build cannot be embedded. */
const canEmbed = () => window.location.protocol !== 'file:';

export const siteSections = (): readonly Section[] => [
  {
    id: 'learn',
    pages: ['learn', 'summary', 'challenges', 'levels', 'write'],
    below: ['story', 'puzzle', 'practise', 'explain', 'challenge', 'server', 'quiz'],
  },
  { id: 'play', pages: ['play', 'example'] },
  { id: 'questions', pages: ['questions'] },
  { id: 'lab', pages: ['lab'] },
  { id: 'teach', pages: canEmbed() ? ['teach', 'embed'] : ['teach'] },
];

export const sectionOfPage = (page: PageId): Section | undefined =>
  siteSections().find(({ pages, below = [] }) => [...pages, ...below].includes(page));

/** For menus, which name every page. */
export const availablePages = () => siteSections().flatMap(({ pages }) => pages.map((id) => ({ id, href: `#${id}` })));
