import { useTexts } from '../../i18n';
import { useDetourOrigin } from '../../store/address/previous-page';
import { type Route, ruleOfOrigin, type SandboxOrigin, sandboxOriginAddress } from '../../store/route';
import { Icon } from '../../ui';

/** The link back to where the reader took over. */
export function SandboxBackLink({ back }: { readonly back: SandboxOrigin }) {
  const texts = useTexts().pages;
  const exercise = useDetourOrigin(isExercise);
  const origin = sandboxOriginAddress(back);
  const isSame = 'challenge' in back || exercise?.startsWith(`${origin}&`);
  const others = 'home' in back ? texts.home : 'room' in back ? texts.backToClass : texts.backToChallenges;
  return (
    <a className="button head__back" href={(isSame && exercise) || origin}>
      <Icon name="previous" />
      <span>{'chapter' in back ? texts.backToStory : 'question' in back ? texts.backToQuestion : others}</span>
    </a>
  );
}

/** The URL names only the exercise, which may have been part of a quiz or of practice. */
const isExercise = (route: Route): boolean =>
  ['challenge', 'quiz', 'round'].includes(route.page) || ('from' in route && ruleOfOrigin(route.from) !== undefined);
