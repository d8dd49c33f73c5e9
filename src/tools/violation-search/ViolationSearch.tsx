import './violation-search.css';
import { type ReactNode, useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { MILLISECOND } from '../../engine/sim';
import { DIALOG_TEXTS, NOTICE_TEXTS, useTexts } from '../../i18n';
import type { ViolatingRun } from '../../lab';
import { type AppStore, useAppState, useAppStore } from '../../store';
import { violationSentence } from '../../store/texts/violation-text';
import { Button, Icon, TextField } from '../../ui';
import { isSearchRunning, totalSearchMoves, type ViolationSearchState, violationSearchStore } from './search-store';

const SEED_MAX = 2 ** 32 - 1;
const IDLE: ViolationSearchState = { phase: 'idle' };
/** When the search finds a run, playback starts this long before the run's first action. */
const LEAD_IN = 15 * MILLISECOND;

export interface ViolationSearchProps {
  /** The disabled rules. */
  readonly off: readonly string[];
  /** Links to prepared counterexamples. They're shown once a search has started, unless it has found one. */
  readonly known: ReactNode;
  readonly onClose: () => void;
}

/** Searches for a run with a violation when these rules are disabled, and opens it on the stage. */
export function ViolationSearch({ off, known, onClose }: ViolationSearchProps) {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).rules.search;
  const { id: protocol } = useAppState(({ session }) => session.trace.kit);
  const latest = useSyncExternalStore(violationSearchStore.subscribe, violationSearchStore.state);
  const searched = violationSearchStore.searched();
  const isThis = searched?.protocol === protocol && searched.off.join() === off.join();
  const state = isThis ? latest : IDLE;
  const [seed, setSeed] = useState(String(isThis ? searched.seed : 1));
  const isFaulty = !(/^\d{1,10}$/.test(seed.trim()) && Number(seed) <= SEED_MAX);
  const busy = isSearchRunning(state);
  const isOver = !busy && state.phase !== 'idle';
  const form = useRef<HTMLFormElement>(null);
  // A result is too long to stay pinned over the rules, so it is scrolled into view.
  useEffect(() => {
    if (isOver) form.current?.scrollIntoView({ block: 'end' });
  }, [isOver]);
  const hunt = () => {
    if (!isFaulty) violationSearchStore.start({ protocol, off, seed: Number(seed) });
  };
  return (
    <form
      ref={form}
      className={isOver ? 'break' : 'break break--stays'}
      onSubmit={(event) => {
        event.preventDefault();
        if (!busy) hunt();
      }}
    >
      <HuntStatus state={state} most={searched === null ? 0 : totalSearchMoves(searched)} />
      {state.phase === 'idle' || state.phase === 'found' ? null : known}
      <p className="field__fault" aria-live="polite">
        {isFaulty ? words.seedFault : ''}
      </p>
      <div className="break__row">
        {state.phase === 'found' ? (
          <Button
            variant="primary"
            icon={<Icon name="play" />}
            onClick={() => {
              showBreaking(store, state.finding);
              onClose();
            }}
          >
            {words.show}
          </Button>
        ) : null}
        {busy ? null : (
          <Button type="submit" variant={state.phase === 'found' ? 'outline' : 'primary'} disabled={isFaulty}>
            {state.phase === 'idle' ? words.hunt : words.again}
          </Button>
        )}
        {state.phase === 'hunting' ? <Button onClick={violationSearchStore.pause}>{words.pause}</Button> : null}
        {state.phase === 'paused' ? <Button onClick={violationSearchStore.resume}>{words.resume}</Button> : null}
        {busy ? <Button onClick={violationSearchStore.cancel}>{words.cancel}</Button> : null}
        <TextField
          label={words.seed}
          inputMode="numeric"
          value={seed}
          disabled={busy}
          aria-invalid={isFaulty}
          onChange={setSeed}
        />
      </div>
    </form>
  );
}

/** Plays from shortly before the first action to the violation, and stops there. */
function showBreaking(store: AppStore, { run, violation }: ViolatingRun): void {
  const start = Math.max(0, (run.actions[0]?.at ?? 0) - LEAD_IN);
  // With reduced motion, jump straight to the violation.
  store.replaceRun(run, store.isMotionReduced() ? violation.at : start);
  store.playIntoClimax(violation.at, start);
}

/**
 * Shows the search's progress and result. Only the result is a live region, so screen readers don't announce every
 * change in the numbers.
 */
function HuntStatus({ state, most }: { readonly state: ViolationSearchState; readonly most: number }) {
  const words = useTexts(DIALOG_TEXTS).rules.search;
  const texts = useTexts(NOTICE_TEXTS);
  switch (state.phase) {
    case 'idle':
      return null;
    case 'hunting':
    case 'paused':
      return (
        <div className="break__status">
          <progress
            aria-label={words.hunt}
            max={most}
            value={state.moves}
            className={state.phase === 'paused' ? 'is-paused' : ''}
          />
          <p>{words.hunting(state.moves, most, state.situations)}</p>
          <p className="quiet">{state.phase === 'paused' ? words.paused : words.rate(state.rate)}</p>
        </div>
      );
    case 'shrinking':
      return <p className="break__status">{words.shrinking(state.actions)}</p>;
    case 'found': {
      const { run, violation } = state.finding;
      return (
        <div className="break__status" role="status">
          <p>{words.found(run.actions.length)}</p>
          <p className="break__found">{violationSentence(violation, texts)}</p>
        </div>
      );
    }
    case 'none':
      return (
        <p className="break__status" role="status">
          {words.none(state.moves)}
        </p>
      );
    case 'failed':
      return (
        <p className="break__status field__fault" role="alert">
          {words.failed(state.reason)}
        </p>
      );
  }
}
