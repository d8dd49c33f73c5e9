import './branches.css';
import { useState } from 'react';
import { lastActionTime, type Microseconds } from '../../engine/sim';
import { type ForkPoint, findForkPoints } from '../../engine/trace/fork-points';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { formatInstant, NOTICE_TEXTS, PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { type RunBranch, useAppState, useAppStore } from '../../store';
import { Button, Icon, IconButton, onSingleClick } from '../../ui';
import { useBranchName } from './useBranchName';

/** Shows the tree of branches, and lets the reader switch to, compare, rename, or delete one. */
export function BranchesPanel() {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).branches;
  const nameOf = useBranchName();
  const { run, branches, current, trace } = useAppState((state) => state.session);
  const forks = findForkPoints([run, ...branches.map((branch) => branch.run)]);
  const rows: readonly TreeRow[] = [
    { id: 0, name: nameOf(current), until: Math.max(trace.horizon, lastActionTime(run)), fork: forks[0] },
    ...branches.map((branch, i) => ({
      id: branch.id,
      name: nameOf(branch),
      until: Math.max(branch.seen, branch.leftAt, lastActionTime(branch.run)),
      fork: forks[i + 1],
    })),
  ];
  return (
    <div className="panel-stack">
      <p>{texts.intro}</p>
      {branches.length === 0 ? <p>{texts.none}</p> : <BranchTree rows={rows} />}
      <ul className="branches" aria-label={texts.tree}>
        {branches
          .map((branch, i) => ({ branch, parts: forks[i + 1].at }))
          // List the newest first, because the user just came from there.
          .toReversed()
          .map(({ branch, parts }) => (
            <BranchItem key={branch.id} branch={branch} parts={parts} />
          ))}
      </ul>
      {isImportedRecording(trace) ? null : (
        <div className="wrap">
          <Button onClick={onSingleClick(() => store.branchHere())}>{texts.keep}</Button>
        </div>
      )}
    </div>
  );
}

interface BranchItemProps {
  readonly branch: RunBranch;
  /** The time at which the branch diverged from its parent. */
  readonly parts: number;
}

function BranchItem({ branch, parts }: BranchItemProps) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).branches;
  const words = useTexts(NOTICE_TEXTS).branches;
  const { common } = useTexts();
  const name = useBranchName()(branch);
  const [renaming, setRenaming] = useState(false);
  if (renaming) return <Renaming branch={branch} onDone={() => setRenaming(false)} />;
  return (
    <li>
      <span>
        <strong>{name}</strong>
        <br />
        {common.parts([texts.parts(parts), words.actions(branch.run.actions.length)])}
      </span>
      <span className="wrap">
        <Button aria-label={texts.besideOf(name)} onClick={() => store.compareWith({ branch: branch.id })}>
          {texts.beside}
        </Button>
        <Button aria-label={texts.openOf(name)} onClick={onSingleClick(() => store.switchBranch(branch.id))}>
          {texts.open}
        </Button>
        <Button aria-label={texts.renameOf(name)} onClick={() => setRenaming(true)}>
          {texts.rename}
        </Button>
        <IconButton
          tip="end"
          label={texts.deleteOf(name)}
          icon={<Icon name="close" />}
          onClick={onSingleClick(() => store.deleteBranch(branch.id))}
        />
      </span>
    </li>
  );
}

/** The maximum length of a branch's title. */
const TITLE_MAX = 60;

/** Focuses the field when renaming starts. */
const takeFocus = (field: HTMLElement | null) => field?.focus();

function Renaming({ branch, onDone }: { readonly branch: RunBranch; readonly onDone: () => void }) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).branches;
  const [title, setTitle] = useState(branch.title ?? '');
  const name = useBranchName()(branch);
  return (
    <li>
      <form
        className="branches__name"
        onSubmit={(event) => {
          event.preventDefault();
          store.renameBranch(branch.id, title);
          onDone();
        }}
      >
        <input
          className="input"
          aria-label={texts.title(name)}
          ref={takeFocus}
          maxLength={TITLE_MAX}
          placeholder={name}
          value={title}
          onFocus={(event) => event.target.select()}
          onChange={(event) => setTitle(event.target.value)}
        />
        <Button type="submit" variant="primary">
          {texts.save}
        </Button>
        <Button onClick={onDone}>{texts.cancel}</Button>
      </form>
    </li>
  );
}

interface TreeRow {
  readonly id: number;
  readonly name: string;
  /** The time at which the branch's line ends in the drawing. */
  readonly until: Microseconds;
  readonly fork: ForkPoint;
}

const WIDTH = 320;
const PITCH = 30;
const TOP = 16;

/** Draws the branches on one time axis, with the current one first. Each starts where it left its parent. */
function BranchTree({ rows }: { readonly rows: readonly TreeRow[] }) {
  const end = Math.max(1, ...rows.map(({ until }) => until));
  const x = (time: Microseconds) => 6 + (Math.min(time, end) / end) * (WIDTH - 12);
  const y = (row: number) => TOP + row * PITCH;
  const height = TOP + rows.length * PITCH;
  return (
    <svg className="branch-tree" viewBox={`0 0 ${WIDTH} ${height}`} aria-hidden="true">
      {rows.map(({ id, name, until, fork }, i) => {
        const from = x(fork.parent === null ? 0 : fork.at);
        const to = Math.max(from + 4, x(until));
        const isLate = from > WIDTH * 0.55;
        const turn = fork.parent === null ? '' : `M${from} ${y(fork.parent)}V${y(i) - 6}q0 6 6 6`;
        return (
          <g key={id} className={i === 0 ? 'is-on-stage' : undefined}>
            <path d={fork.parent === null ? `M${from} ${y(i)}H${to}` : `${turn}H${Math.max(from + 6, to)}`} />
            {fork.parent === null ? null : <circle cx={from} cy={y(fork.parent)} r={3.5} />}
            <circle cx={Math.max(from + 6, to)} cy={y(i)} r={i === 0 ? 5 : 3.5} />
            <text x={isLate ? from - 6 : from + 10} y={y(i) - 6} textAnchor={isLate ? 'end' : 'start'}>
              {name}
              {fork.parent === null || fork.at === 0 || !Number.isFinite(fork.at) ? '' : ` · ${formatInstant(fork.at)}`}
            </text>
          </g>
        );
      })}
    </svg>
  );
}
