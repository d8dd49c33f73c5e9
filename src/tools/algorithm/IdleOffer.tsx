import type { ServerId } from '../../engine/raft';
import type { Frame } from '../../engine/trace/frame-types';
import { ableLeaderOf } from '../../engine/trace/reach';
import { ALGORITHM_TEXTS, serverName, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';
import { Button } from '../../ui';
import { useExampleWrite } from '../../views/useClusterMoves';

interface IdleOfferProps {
  /** The followed server, or null if every server is followed. */
  readonly server: ServerId | null;
  readonly onActed: () => void;
}

const leaderOf = (frame: Frame) => ableLeaderOf(frame)?.id ?? null;

/**
 * Shown when only routine steps, such as heartbeats, lie ahead. If there's a leader, it offers actions that make the
 * servers run other code.
 */
export function IdleOffer({ server, onActed }: IdleOfferProps) {
  const store = useAppStore();
  const words = useTexts(ALGORITHM_TEXTS);
  const leader = useFrameSelector(leaderOf);
  const write = useExampleWrite(leader);
  const thenStep = (act: () => unknown) => () => {
    act();
    onActed();
  };
  return (
    <>
      <p>{words.idle(server === null ? null : serverName(server), leader !== null)}</p>
      {leader !== null && (
        <p className="algorithm__links">
          {write && <Button onClick={thenStep(write)}>{words.sendWrite}</Button>}
          <Button onClick={thenStep(() => store.act({ type: 'crash', server: leader }))}>{words.crashLeader}</Button>
        </p>
      )}
    </>
  );
}
