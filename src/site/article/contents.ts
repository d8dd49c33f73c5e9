/** Shows which section the reader is in, and opens and closes the contents on a narrow screen. */
import { layOutThrough } from './deferred-layout';

export function followReader(): void {
  const contents = document.querySelector('.article__contents')!;
  const button = contents.querySelector('button')!;
  const show = (section: Element) => {
    for (const link of contents.querySelectorAll('a'))
      link.setAttribute('aria-current', String(link.hash === `#${section.id}`));
    button.querySelector('span')!.textContent = section.querySelector(':scope > h2')?.textContent ?? '';
    for (const link of document.querySelectorAll<HTMLAnchorElement>('a[hreflang]')) link.hash = section.id;
    layOutThrough(section);
  };
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting } of entries) if (isIntersecting) show(target);
    },
    { rootMargin: '-30% 0px -70%' },
  );
  for (const section of document.querySelectorAll('section[id]')) observer.observe(section);

  const isOpen = () => button.getAttribute('aria-expanded') === 'true';
  const setOpen = (open: boolean) => button.setAttribute('aria-expanded', String(open));
  document.addEventListener('click', ({ target }) => {
    setOpen(button.contains(target as Node) && !isOpen());
    // The bar may still be below the introduction, with no room for the list.
    if (isOpen()) button.nextElementSibling?.scrollIntoView({ block: 'nearest' });
  });
  contents.addEventListener('focusout', (event) => {
    const { relatedTarget } = event as FocusEvent;
    if (relatedTarget && !contents.contains(relatedTarget as Node)) setOpen(false);
  });
  document.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape' || !isOpen()) return;
    setOpen(false);
    button.focus({ preventScroll: true });
  });
}
