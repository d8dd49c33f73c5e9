import { type ReactNode, useEffect, useState } from 'react';
import { languageInfo, nextLanguage, useTexts } from '../../i18n';
import type { PageId } from '../../store/route';
import { IconMenuButton, type MenuItem } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { sectionOfPage, siteSections } from '../../views/layout/site-sections';
import { LanguageButton, ThemeButton } from './PreferenceButtons';
import { SkipLink } from './SkipLink';
import { Search, SearchButton } from './search/Search';
import { linkItem, usePageItems, usePreferenceItems } from './site-menu';

interface PageHeaderProps {
  readonly page: PageId;
  /** The ID of the element that the skip link jumps to. Defaults to the page's heading. */
  readonly content?: string;
  /** Shown on phones between the site's name and the menu, in place of the links to the sections. */
  readonly title?: ReactNode;
  /** Whether the sandbox's commands work on this page. */
  readonly sandbox?: boolean;
}

/** The default header, with the site's name, page links, search, language, and theme. Phones get a menu. */
export function PageHeader({ page, content, title, sandbox }: PageHeaderProps) {
  const { form } = usePageLayout();
  return (
    <HeaderFrame page={page} content={content} sandbox={sandbox}>
      {form === 'narrow' ? (
        <>
          {title === undefined && <PageLinks page={page} />}
          <span className="head__title">{title}</span>
          <SearchButton />
          <PageMenu />
        </>
      ) : (
        <>
          <PageLinks page={page} />
          <div className="head__space" />
          <SearchButton />
          <LanguageButton />
          <ThemeButton />
        </>
      )}
    </HeaderFrame>
  );
}

interface HeaderFrameProps extends Pick<PageHeaderProps, 'page' | 'content' | 'sandbox'> {
  readonly children: ReactNode;
}

/** The parts that every header has: the skip link, the site's name, which links home, and the search. */
export function HeaderFrame({ page, content = '', sandbox = page === 'play', children }: HeaderFrameProps) {
  const { form } = usePageLayout();
  return (
    <header className="head">
      <SkipLink target={content} />
      <Name page={page} />
      {children}
      <Search page={sandbox ? 'play' : page} />
      {form === 'narrow' && <OtherLanguage />}
    </header>
  );
}

/** Phone menus name the other language. Rendering that name early avoids a slow font lookup when the menu opens. */
function OtherLanguage() {
  const { language } = useTexts();
  const [isWanted, setWanted] = useState(false);
  useEffect(() => setWanted(true), []);
  return isWanted ? (
    <span className="unseen" style={{ fontWeight: 'var(--w-medium)' }} aria-hidden="true">
      {languageInfo(nextLanguage(language)).name}
    </span>
  ) : null;
}

/** The link to the home page. In the sandbox, which has no other heading, it's also the page's heading. */
function Name({ page }: { readonly page: PageId }) {
  const { app, pages } = useTexts();
  const link = (
    <a className="head__name" href="#home">
      <span translate="no">{app.name}</span>
    </a>
  );
  if (page !== 'play') return link;
  return (
    <PageHeading className="head__heading">
      {link}
      <span className="unseen"> {pages.play}</span>
    </PageHeading>
  );
}

export function PageLinks({ page }: Pick<PageHeaderProps, 'page'>) {
  const texts = useTexts().pages;
  const here = sectionOfPage(page)?.id;
  // A phone's header has room for only three links, so the others appear only in its menu.
  const sections = siteSections().slice(0, usePageLayout().form === 'narrow' ? 3 : undefined);
  return (
    <nav className="pages" aria-label={texts.nav}>
      {sections.map(({ id }) => (
        <a key={id} href={`#${id}`} aria-current={id === here ? 'page' : undefined}>
          {texts[id]}
        </a>
      ))}
    </nav>
  );
}

/** The menu on phones, with the pages, the language, and the theme. */
function PageMenu() {
  const texts = useTexts();
  const pages = usePageItems();
  const preferences = usePreferenceItems();
  const items = (): MenuItem[] => [
    linkItem('home', texts.pages.home, '#home'),
    ...pages(),
    { type: 'rule' },
    ...preferences(),
  ];
  return <IconMenuButton icon="menu" label={texts.pages.menu} items={items} />;
}
