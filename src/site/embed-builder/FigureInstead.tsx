import { isTour } from '../../content/tours/catalog';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { EMBED_BUILDER_TEXTS, useTexts } from '../../i18n';
import { whyNoSteps } from '../../steps/drafts/why-no-steps';
import { navigate } from '../../store/address/url-writer';
import { loadedScenario } from '../../store/loading/preload-for-address';
import { Button } from '../../ui';
import { type EmbedDraft, lessonOfDraft, runOfLink } from './embed-draft';
import { ToFigureButton } from './ToFigureButton';

/** Leads to a figure of the same content, if there can be one. */
export function FigureInstead({ draft }: { readonly draft: EmbedDraft }) {
  const { toFigure } = useTexts(EMBED_BUILDER_TEXTS);
  const { content, scenario, story, instant } = draft;
  const run = content === 'link' ? runOfLink(draft.link) : null;
  const isPart = content === 'story' && isTour(story);
  const linked = decodeAnyRun(run ?? '');
  const shown = linked.ok ? linked.value : content === 'scenario' && loadedScenario(scenario)?.run;
  if (!isPart && (!shown || whyNoSteps(shown) !== null)) return null;
  if (!isPart && !lessonOfDraft(draft))
    return <ToFigureButton label={toFigure} fields={run ? `run=${run}` : `scenario=${scenario}`} />;
  const fields = isPart ? `story=${story}&cue=${instant.slice('cue:'.length)}` : `run=${run}`;
  return (
    <div className="wrap">
      <Button onClick={() => navigate(`#embed&figure&${fields}`)}>{toFigure}</Button>
    </div>
  );
}
