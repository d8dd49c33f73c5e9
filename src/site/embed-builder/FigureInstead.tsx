import { useState } from 'react';
import { openFigure } from '../../activities/editor/figure-outcome';
import { isTour } from '../../content/tours/catalog';
import { DRAFT_TEXTS, EMBED_BUILDER_TEXTS, useTexts } from '../../i18n';
import { navigate } from '../../store/address/url-writer';
import { Button } from '../../ui';
import { type EmbedDraft, lessonOfDraft, runOfLink } from './embed-draft';

/** Leads to a figure of the same content, or says why there can't be one. */
export function FigureInstead({ draft }: { readonly draft: EmbedDraft }) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const { language } = useTexts();
  const [refusal, setRefusal] = useState('');
  const { content, scenario, story, instant } = draft;
  const run = content === 'link' ? runOfLink(draft.link) : null;
  const isPart = content === 'story' && isTour(story);
  if (run === null && !isPart && (content !== 'scenario' || scenario.includes('/'))) return null;
  const open = async () => {
    if (isPart) return navigate(`#embed&figure&story=${story}&cue=${instant.slice('cue:'.length)}`);
    if (lessonOfDraft(draft)) return navigate(`#embed&figure&run=${run}`);
    const { scenarioOfLink } = await import('../../activities/editor/scenario-of-link');
    const made = await scenarioOfLink(run ? `run=${run}` : `scenario=${scenario}`, await DRAFT_TEXTS.load(language));
    if (made?.ok) openFigure(made);
    else setRefusal(made?.message ?? texts.linkFault);
  };
  return (
    <div className="wrap">
      <Button onClick={() => open().catch(() => setRefusal(texts.files.failed))}>{texts.toFigure}</Button>
      <p role="status">{refusal}</p>
    </div>
  );
}
