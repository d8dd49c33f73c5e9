import { useTexts } from '../../i18n';
import { useAppStore } from '../../store';

/** The "Why?" button that follows a sentence and opens the full explanation. */
export function WhyButton() {
  const store = useAppStore();
  const { few } = useTexts().app;
  return (
    <button type="button" className="why__more" aria-haspopup="dialog" onClick={() => store.showPanel('why')}>
      {few.why}
    </button>
  );
}
