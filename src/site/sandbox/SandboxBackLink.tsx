import { useTexts } from '../../i18n';
import { type SandboxOrigin, sandboxOriginAddress } from '../../store/route';
import { Icon } from '../../ui';

/** The link back to where the reader took over. */
export function SandboxBackLink({ back }: { readonly back: SandboxOrigin }) {
  const texts = useTexts().pages;
  const others = 'home' in back ? texts.home : 'room' in back ? texts.backToClass : texts.backToChallenges;
  return (
    <a className="button head__back" href={sandboxOriginAddress(back)}>
      <Icon name="previous" />
      {'chapter' in back ? texts.backToStory : 'question' in back ? texts.backToQuestion : others}
    </a>
  );
}
