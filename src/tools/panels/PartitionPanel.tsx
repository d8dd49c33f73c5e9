import { useState } from 'react';
import { isQuorum } from '../../engine/cluster-model';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { partitionVoterCountsOf } from '../../picture/stage/layout/sides';
import { useAppStore, useFrameSelector } from '../../store';
import { useUiCommand } from '../../store/commands/command-hooks';
import { shallowEqual } from '../../store/shallow-equal';
import { Button, SegmentedControl } from '../../ui';
import { membersPanelStateOf } from './members-panel-state';

const SIDES = ['A', 'B', 'C'] as const;
type Side = (typeof SIDES)[number];

/** Partitions the network without dragging, by assigning each server to a side. */
export function PartitionPanel({ onClose }: { readonly onClose: () => void }) {
  const store = useAppStore();
  const texts = useTexts();
  const words = useTexts(DIALOG_TEXTS).app.partition;
  const heal = useUiCommand('heal');
  const state = useFrameSelector(membersPanelStateOf, shallowEqual);
  const [edited, setSides] = useState<readonly Side[] | null>(null);
  const current = useFrameSelector(({ network }) => network.groups);
  const chosen = edited ?? sidesOf(current);
  // Servers may join while the panel is open.
  const sides = Array.from({ length: state.count }, (_, i) => chosen[i] ?? 'A');
  const groups = SIDES.map((side) => sides.flatMap((other, i) => (other === side ? [i + 1] : [])));
  const used = groups.filter((group) => group.length > 0);
  const verdict = () => {
    if (used.length < 2) return words.whole;
    const at = groups.findIndex((group) => isQuorum(state, group));
    return at < 0 ? words.noMajority : words.majority(SIDES[at], partitionVoterCountsOf(state, groups[at]));
  };
  return (
    <div className="panel-stack">
      <p>{words.intro}</p>
      <ul className="sides stack">
        {sides.map((side, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the index is the server.
          <li key={i}>
            <strong>{texts.common.server(i + 1)}</strong>
            <SegmentedControl
              label={words.side(i + 1)}
              value={side}
              choices={SIDES.map((value) => ({ value, label: words.sides[value] }))}
              onChange={(value) => setSides(sides.map((other, at) => (at === i ? value : other)))}
            />
          </li>
        ))}
      </ul>
      <p aria-live="polite">{verdict()}</p>
      <div className="wrap">
        <Button
          variant="primary"
          disabled={used.length < 2}
          onClick={() => store.act({ type: 'partition', groups: used }).ok && onClose()}
        >
          {words.apply}
        </Button>
        <Button
          disabled={!heal.enabled}
          onClick={() => {
            heal.run();
            setSides(sides.map(() => 'A'));
          }}
        >
          {words.heal}
        </Button>
      </div>
    </div>
  );
}

/** The current sides. A connected network starts out as two halves, so that one click partitions it. */
function sidesOf(groups: readonly number[]): Side[] {
  const distinct = [...new Set(groups)];
  if (distinct.length < 2) return groups.map((_, i) => (i < Math.floor(groups.length / 2) ? 'A' : 'B'));
  return groups.map((group) => SIDES[Math.min(2, distinct.indexOf(group))]);
}
