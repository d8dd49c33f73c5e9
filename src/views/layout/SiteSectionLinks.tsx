import { useTexts } from '../../i18n';
import { type NavigationPageId, sectionOfPage } from './site-sections';

/** Below the header: the pages of this page's section. */
export function SiteSectionLinks({ page }: { readonly page: NavigationPageId }) {
  const texts = useTexts().pages;
  const section = sectionOfPage(page);
  if (section === undefined || section.pages.length < 2) return null;
  return (
    <nav className="section-links" aria-label={texts[section.pages[0]]}>
      {section.pages.map((id) => (
        <a key={id} href={`#${id}`} aria-current={id === page ? 'page' : undefined}>
          {id === 'teach' ? texts.lectures : texts[id]}
        </a>
      ))}
    </nav>
  );
}
