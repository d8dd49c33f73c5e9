import type { ComponentProps } from 'react';
import { useTexts } from '../../i18n';
import { IconMenuButton, joinMenus, type MenuItem } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { HeaderFrame } from './PageHeader';
import { LanguageButton } from './PreferenceButtons';
import { useSiteMenuItems } from './site-menu';

type ReaderHeaderProps = ComponentProps<typeof HeaderFrame> & { readonly items: () => readonly MenuItem[] };

/** The header of a page that fills the window. Its menu has the page's own items, and then the rest of the site. */
export function ReaderHeader({ items, children, ...frame }: ReaderHeaderProps) {
  const siteItems = useSiteMenuItems();
  return (
    <HeaderFrame content="narration" {...frame}>
      {children}
      {usePageLayout().form !== 'narrow' && <LanguageButton />}
      <IconMenuButton label={useTexts().app.few.more} items={() => joinMenus(items(), siteItems())} />
    </HeaderFrame>
  );
}
