import { useTexts } from '../../i18n';
import { useAppStore } from '../../store';

/** Follows a sentence, and opens the long explanation. */
export function WhyButton() {
  const store = useAppStore();
  const { few } = useTexts().app;
  return (
    <button type="button" className="why__more" aria-haspopup="dialog" onClick={() => store.showPanel('why')}>
      {few.why}
    </button>
  );
}
