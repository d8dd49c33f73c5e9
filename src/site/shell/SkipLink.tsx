import { useTexts } from '../../i18n';

/** A skip link to the main content or the heading. It leaves the URL unchanged, because the hash selects the page. */
export function SkipLink({ target }: { readonly target: string }) {
  const { skip } = useTexts().app;
  return (
    <a
      className="skip"
      href={`#${target}`}
      onClick={(event) => {
        event.preventDefault();
        (document.getElementById(target) ?? document.querySelector<HTMLElement>('main h1'))?.focus();
      }}
    >
      {skip}
    </a>
  );
}
