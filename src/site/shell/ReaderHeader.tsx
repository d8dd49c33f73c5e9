import type { ComponentProps, MouseEventHandler } from 'react';
import { useTexts } from '../../i18n';
import { Icon, IconMenuButton, joinMenus, type MenuItem } from '../../ui';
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

export interface ExerciseTitleProps {
  readonly title: string;
  /** The link before the title. It leads out of the exercise, usually to the list that the exercise is in. */
  readonly list: { readonly label: string; readonly address: string; readonly onClick?: MouseEventHandler };
}

export const ExerciseTitle = ({ title, list: { label, address, onClick } }: ExerciseTitleProps) => (
  <a className="button button--plain reader__place" href={address} onClick={onClick} aria-label={`${label} / ${title}`}>
    <Icon name="previous" size={12} />
    <span className="reader__title">{`${label} / `}</span>
    <span>{title}</span>
  </a>
);
