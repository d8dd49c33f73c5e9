import type { ComponentProps } from 'react';
import { Icon } from '../../ui';

/** The link back to a parent page, such as the list of questions or experiments. */
export function BackToListLink({ children, ...link }: Pick<ComponentProps<'a'>, 'href' | 'children'>) {
  return (
    <a className="up-link" {...link}>
      <Icon name="previous" size={14} />
      {children}
    </a>
  );
}
