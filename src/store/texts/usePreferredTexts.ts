import { useEffect, useState } from 'react';
import { loadTexts, negotiateLanguage, preferredLanguages, type Texts } from '../../i18n';
import { useEventListener } from '../../ui/useEventListener';
import { useAppState } from '..';

/** The texts in the user's or the browser's language. While new texts load, it keeps returning the previous ones. */
export function usePreferredTexts(initial: Texts): Texts {
  const choice = useAppState((state) => state.settings.language);
  const [preferred, setPreferred] = useState(preferredLanguages);
  const [texts, setTexts] = useState(initial);
  useEventListener('window', 'languagechange', () => setPreferred(preferredLanguages()));
  const language = negotiateLanguage(choice, preferred);
  useEffect(() => {
    let wanted = true;
    const show = (loaded: Texts) => {
      if (wanted) setTexts(loaded);
    };
    loadTexts(language).then(show, () => undefined);
    return () => {
      wanted = false;
    };
  }, [language]);
  return texts;
}
