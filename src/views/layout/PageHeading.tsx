import { type ComponentProps, createContext, useContext, useEffect, useRef, useState } from 'react';

const HasNavigatedContext = createContext(false);

/** Whether the user has switched pages. Browsers announce the first page themselves. */
export const HasNavigatedProvider = HasNavigatedContext.Provider;

/** The heading of a page. After the user switches pages, it takes the focus if the link that had it is gone. */
export function PageHeading({ className = 'title', ...props }: ComponentProps<'h1'>) {
  const ref = useRef<HTMLHeadingElement>(null);
  // Read the flag only on mount, because later URL changes within this page shouldn't move the focus.
  const [isOpened] = useState(useContext(HasNavigatedContext));
  useEffect(() => {
    const { activeElement, body } = document;
    if (isOpened && (activeElement === null || activeElement === body)) ref.current?.focus({ preventScroll: true });
  }, [isOpened]);
  return <h1 ref={ref} tabIndex={-1} className={className} {...props} />;
}
