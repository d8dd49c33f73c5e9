import './branches.css';
import { useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import { protocolInLink } from '../../engine/protocols/detect-protocol';
import { earliestDivergenceTime, lastActionTime } from '../../engine/sim';
import { findForkPoints } from '../../engine/trace/fork-points';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { NOTICE_TEXTS, PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { useScenarioName } from '../../i18n/scenario-text-hooks';
import { BRANCH_TITLE_MAX, branchesOf, type RunBranch, useAppState, useAppStore } from '../../store';
import { branchHere, type SavedBranch, savedBranches } from '../../store/saved-branches';
import { Button, Icon, IconButton, onSingleClick } from '../../ui';
import { useSandboxContext } from '../../views/useSandboxContext';
import { BranchTree, type TreeRow } from './BranchTree';
import {
  deleteListedBranch,
  type ListedBranch,
  nameCurrentBranch,
  openListedBranch,
  renameListedBranch,
} from './listed-branches';
import { useBranchName } from './useBranchName';

/** Shows the tree of branches, and lets the reader switch to, compare, rename, or delete one. */
export function BranchesPanel() {
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).branches;
  const words = useTexts(NOTICE_TEXTS).branches;
  const { language } = useTexts();
  const nameOf = useBranchName();
  const session = useAppState((state) => state.session);
  const { run, trace, current } = session;
  const saved = useSyncExternalStore(savedBranches.subscribe, savedBranches.get).branches;
  const branches = branchesOf(session);
  const elsewhere = saved.filter(({ id }) => !branches.some((branch) => branch.id === id));
  const stored = new Set(savedBranches.getSaved().branches.map(({ id }) => id));
  const panel = useRef<HTMLDivElement>(null);
  const item = (branch: ListedBranch, facts: readonly string[]) => (
    <BranchItem
      onRemoved={() => panel.current?.focus({ preventScroll: true })}
      key={branch.id}
      branch={branch}
      facts={stored.has(branch.id) ? facts : [...facts, texts.temporary]}
    />
  );
  const factsOfOther = ({ id, isAutomatic }: SavedBranch) => [
    new Date(id).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' }),
    ...(isAutomatic ? [words.bookmarked] : []),
  ];
  const factsOf = ({ run: other, waiting }: RunBranch) => [
    texts.parts(earliestDivergenceTime(run, other)),
    words.actions(other.actions.length),
    ...(waiting.length > 0 ? [texts.queued(waiting.length)] : []),
    ...(other.bookmarks ? [texts.bookmarks(other.bookmarks.length)] : []),
  ];
  const shown = session.saved.find(({ id, isAutomatic }) => id === session.savedAs && !isAutomatic) ?? current;
  const forks = findForkPoints([run, ...branches.map((branch) => branch.run)]);
  const rows: readonly TreeRow[] = [
    {
      id: 0,
      name: texts.current(shown && nameOf(shown)),
      until: Math.max(trace.horizon, lastActionTime(run)),
      fork: forks[0],
    },
    ...branches.map((branch, i) => ({
      id: branch.id,
      name: nameOf(branch),
      until: Math.max(branch.seen, branch.leftAt, lastActionTime(branch.run)),
      fork: forks[i + 1],
    })),
  ];
  return (
    <div className="panel-stack branches-panel" ref={panel} tabIndex={-1}>
      {isImportedRecording(trace) ? null : (
        <ul className="branches">
          <CurrentItem name={rows[0].name} title={shown?.title ?? null} />
        </ul>
      )}
      <ul className="branches" aria-label={texts.tree}>
        {branches
          .map((branch) => item(branch, factsOf(branch)))
          // The saved branches come first, and then the one that the reader just came from.
          .toReversed()}
      </ul>
      {branches.length > 0 && <BranchTree rows={rows} />}
      {elsewhere.length > 0 && (
        <section>
          <h3>{texts.elsewhere}</h3>
          <ul className="branches">{elsewhere.toReversed().map((branch) => item(branch, factsOfOther(branch)))}</ul>
        </section>
      )}
      {branches.length + elsewhere.length === 0 && <p>{texts.none}</p>}
      <p>{texts.intro}</p>
    </div>
  );
}

/** The run on the stage, which the reader can save under a number or a name. */
function CurrentItem({ name, title }: { readonly name: string; readonly title: string | null }) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).branches;
  const [naming, setNaming] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const endNaming = () => {
    flushSync(() => setNaming(false));
    button.current?.focus();
  };
  if (naming)
    return <Renaming name={name} was={title} onSave={(text) => nameCurrentBranch(store, text)} onDone={endNaming} />;
  return (
    <li>
      <strong>{name}</strong>
      <span className="wrap">
        <Button onClick={onSingleClick(() => branchHere(store))}>{texts.keep}</Button>
        <Button ref={button} onClick={onSingleClick(() => setNaming(true))}>
          {texts.nameCurrent}
        </Button>
      </span>
    </li>
  );
}

/** The Raft scenario or the other protocol that a branch comes from, or null. */
function useOriginName(branch: SavedBranch | null): string | null {
  const protocols: Readonly<Record<string, string>> = useTexts().app.header.protocols;
  const scenario = useScenarioName(branch?.scenario ?? null);
  const protocol = branch && protocolInLink(branch.link);
  return protocol === null ? scenario : (protocols[protocol] ?? null);
}

interface BranchItemProps {
  readonly branch: ListedBranch;
  readonly facts: readonly string[];
  /** Moves the focus, which would otherwise be lost with the item. */
  readonly onRemoved: () => void;
}

function BranchItem({ branch, facts, onRemoved }: BranchItemProps) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).branches;
  const { common } = useTexts();
  const name = useBranchName()(branch);
  const sandbox = useSandboxContext();
  const origin = useOriginName('run' in branch ? null : branch);
  const [renaming, setRenaming] = useState(false);
  const renameButton = useRef<HTMLButtonElement>(null);
  const endRenaming = () => {
    flushSync(() => setRenaming(false));
    if (renameButton.current) renameButton.current.focus();
    else onRemoved();
  };
  if (renaming)
    return (
      <Renaming
        name={name}
        was={branch.title}
        onSave={(title) => renameListedBranch(store, branch, title)}
        onDone={endRenaming}
      />
    );
  return (
    <li>
      <span>
        <strong>{name}</strong>
        <br />
        {common.parts(origin === null ? facts : [origin, ...facts])}
      </span>
      <span className="wrap">
        {'run' in branch && (
          <Button
            aria-label={texts.besideOf(name)}
            onClick={onSingleClick(() => store.compareWith({ branch: branch.id }))}
          >
            {texts.beside}
          </Button>
        )}
        <Button
          aria-label={texts.openOf(name)}
          onClick={onSingleClick(() => void openListedBranch(store, branch, sandbox))}
        >
          {texts.open}
        </Button>
        <Button ref={renameButton} aria-label={texts.renameOf(name)} onClick={onSingleClick(() => setRenaming(true))}>
          {texts.rename}
        </Button>
        <IconButton
          tip="end"
          label={texts.deleteOf(name)}
          icon={<Icon name="close" />}
          onClick={onSingleClick(() => {
            deleteListedBranch(store, branch);
            onRemoved();
          })}
        />
      </span>
    </li>
  );
}

const takeFocus = (field: HTMLElement | null) => field?.focus();

/** The second half of a double-click on Rename would take the focus, and the reader's typing would run shortcuts. */
function keepFocus(event: MouseEvent): void {
  if (event.detail > 1 && event.target !== document.activeElement) event.preventDefault();
}

interface RenamingProps {
  readonly name: string;
  /** The branch's title so far. */
  readonly was: string | null;
  readonly onSave: (title: string) => void;
  readonly onDone: () => void;
}

function Renaming({ name, was, onSave, onDone }: RenamingProps) {
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).branches;
  const [title, setTitle] = useState(was ?? '');
  useLayoutEffect(() => {
    document.addEventListener('mousedown', keepFocus);
    return () => document.removeEventListener('mousedown', keepFocus);
  }, []);
  return (
    <li>
      <form
        className="branches__name"
        onSubmit={(event) => {
          event.preventDefault();
          onSave(title);
          onDone();
        }}
      >
        <input
          className="input"
          aria-label={texts.title(name)}
          ref={takeFocus}
          maxLength={BRANCH_TITLE_MAX}
          placeholder={name}
          value={title}
          onKeyDown={(event) => {
            if (event.key !== 'Escape' || event.nativeEvent.isComposing) return;
            event.preventDefault();
            onDone();
          }}
          onFocus={(event) => event.target.select()}
          onChange={(event) => setTitle(event.target.value)}
        />
        <Button type="submit" variant="primary">
          {texts.save}
        </Button>
        <Button onClick={onSingleClick(onDone)}>{texts.cancel}</Button>
      </form>
    </li>
  );
}
