/** The simple sandbox: one sentence, one picture, four actions and a field to write. */
import './simple-sandbox.css';
import { useEffect, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { createLazyCache, DIALOG_TEXTS, SCENARIO_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { lazyComponent } from '../../player/loading/lazy-component';
import { protocolAddress, type SandboxOrigin, scenarioAddress } from '../../player/route';
import { useAppState, useFrameSelector } from '../../player/store';
import { LazyBookmarkCaption } from '../../player/views/bookmarks/lazy-bookmarks';
import { LazyRecentOperations } from '../../player/views/client/LazyRecentOperations';
import { InspectorPane } from '../../player/views/inspector/InspectorPane';
import { LazyLogPane } from '../../player/views/LazyLogPane';
import { QuickActions, RestartButton, useSelectedId } from '../../player/views/QuickActions';
import { ScenarioClimaxCaption } from '../../player/views/ScenarioClimaxCaption';
import { StagePane, type StagePaneProps } from '../../player/views/StagePane';
import { LazyExplanationPane } from '../../player/views/why/LazyExplanationPane';
import { markOverflowingTextRef } from '../../ui';
import { SandboxBackLink } from './SandboxBackLink';
import { SandboxModeToggle } from './SandboxModeToggle';

interface CalmProps extends StagePaneProps {
  /** Where the sandbox was opened from. */
  readonly back: SandboxOrigin | null;
}

export function SimpleSandbox({ back, chapterSettings = null, ...stage }: CalmProps) {
  return (
    <main className="calm">
      <div ref={markOverflowingTextRef} className="calm__said">
        <LazyBookmarkCaption />
        <ScenarioClimaxCaption back={back} />
        <LazyExplanationPane brief showsQuestion />
      </div>
      <StagePane {...stage} chapterSettings={chapterSettings} />
      <div className="calm__acts">
        <QuickActions {...stage} />
        {back === null ? (
          <RestartButton>
            <Starts />
          </RestartButton>
        ) : (
          <div className="calm__ways">
            <SandboxBackLink back={back} />
            {chapterSettings === null ? null : <SandboxModeToggle />}
            <RestartButton />
          </div>
        )}
      </div>
      <SidePanel chapterSettings={chapterSettings} />
    </main>
  );
}

/** Where to begin, if not with the first scenarios of a protocol. */
const STARTS: Readonly<Record<string, readonly string[]>> = { raft: ['two-leaders', 'split-vote', 'figure-8'] };

const PLANS = createLazyCache(async (): Promise<Readonly<Record<string, readonly { readonly id: string }[]>>> => {
  return (await import('../../lessons/protocols')).SCENARIO_PLANS;
});

/** Links to starter scenarios. They render together with their names, to avoid a layout shift. */
const Starts = lazyComponent(
  async () => StartLinks,
  () => null,
  [SCENARIO_TEXTS],
);

const modeOf = ({ options }: Frame): string => options.mode ?? '';

function StartLinks() {
  const { few } = useTexts().app;
  const names: Readonly<Record<string, string>> = useTexts(SCENARIO_TEXTS);
  const protocol = useAppState(({ session }) => session.trace.kit.id);
  const scenario = useAppState(({ session }) => session.scenario);
  const plans = useLocalizedResource(STARTS[protocol] === undefined ? PLANS : null).data?.[protocol] ?? [];
  const all = plans.map(({ id }) => `${protocol}/${id}`);
  // Choosing one of these protocols opens its first scenario.
  const hasArrived = scenario === null || scenario === all[0];
  // A cluster that decides only one value needs a link to another.
  const mode = useFrameSelector(modeOf);
  const words = useLocalizedResource(mode === '' ? null : DIALOG_TEXTS).data?.app.clients;
  const usual = words?.inVain[mode] === undefined ? null : words.usual;
  const starts = STARTS[protocol] ?? all.filter((id) => id !== scenario).slice(0, usual === null ? 2 : 1);
  if (!hasArrived || starts.length === 0) return null;
  return (
    <nav className="calm__starts" aria-label={few.starts}>
      <h2>{few.starts}</h2>
      {starts.map((id) => (
        <a key={id} href={scenarioAddress(id)}>
          {names[id]}
        </a>
      ))}
      {usual === null ? null : <a href={`${protocolAddress(protocol)}&servers=5`}>{usual}</a>}
    </nav>
  );
}

type PanelName = 'logs' | 'client' | 'server';

/**
 * One panel is open, the others are tabs. A server opens its own when it is selected, but not in a chapter, where that
 * would hide the logs or move the cluster.
 */
function SidePanel({ chapterSettings }: Pick<StagePaneProps, 'chapterSettings'>) {
  const { few, client } = useTexts().app;
  const { tables, common } = useTexts();
  const selected = useSelectedId('server');
  const first = chapterSettings == null ? 'logs' : chapterSettings.opens;
  const [open, setOpen] = useState<PanelName | null>(first);
  const follows = chapterSettings == null;
  useEffect(() => {
    setOpen((now) => (selected > 0 ? (follows ? 'server' : now) : now === 'server' ? first : now));
  }, [selected, follows, first]);
  const writes = useAppState(
    ({ session }) => session.run.actions.filter(({ action }) => action.type === 'clientRequest').length,
  );
  const [before] = useState(writes);
  // After a write, the user wants to see the logs.
  const isUnseen = chapterSettings?.showsWrites === false && writes > before;
  useEffect(() => {
    if (isUnseen) setOpen((now) => now ?? 'logs');
  }, [isUnseen]);
  const tabs: readonly (readonly [PanelName, string])[] = [
    ['logs', tables.log.title],
    ['client', client.title],
    ...(selected > 0 ? [['server', common.server(selected)] as const] : []),
  ];
  const isLow = open === 'client' && first === 'client';
  return (
    <section className={`calm__panel${open === null ? ' is-closed' : isLow ? ' is-low' : ''}`} aria-label={few.panels}>
      <div className="calm__tabs">
        {tabs.map(([name, title]) => (
          <button
            key={name}
            type="button"
            aria-pressed={open === name}
            onClick={() => setOpen(open === name ? first : name)}
          >
            {title}
          </button>
        ))}
      </div>
      {open === 'logs' ? <LazyLogPane /> : null}
      {open === 'client' ? <LazyRecentOperations count={isLow ? 2 : follows ? 12 : 7} /> : null}
      {open === 'server' ? <InspectorPane /> : null}
    </section>
  );
}
