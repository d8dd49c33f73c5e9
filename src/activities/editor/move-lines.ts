/** The scenario lines for the sandbox's moves. */
import { linesOfMove } from '../../engine/board/board-move';
import { isFaultOrRepair } from '../../engine/outline/run-changes';
import { linesOfActions } from '../../engine/scenario-text/from-run/action-lines';
import type { Spelling } from '../../engine/scenario-text/syntax/line-spelling';
import { printCommand } from '../../engine/scenario-text/syntax/words';
import type { Action, Run } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { leadersOf } from '../../engine/trace/reach';
import { clusterAt } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';

/** Empty if the move has no line, or if it's a write that has no leader to go to. */
export function linesOfMoveAt(trace: Trace, frame: Frame, actions: readonly Action[], spelling: Spelling): string[] {
  const names = frame.servers.map(({ name }) => name);
  const [action] = actions;
  switch (action?.type) {
    case 'talk': {
      const { hosts } = clusterAt(trace as RaftTrace, frame.time);
      return action.to === null
        ? []
        : linesOfMove({ type: 'talk', from: action.server, to: action.to }, trace.run as Run, hosts, spelling);
    }
    case 'submit':
      return [spelling.with(spelling.write(printCommand(action.operation), names[action.server - 1]), { sentTo: [] })];
    case 'clientRequest': {
      const to = action.to ?? leadersOf(frame).at(0)?.id;
      return to === undefined ? [] : [spelling.write(printCommand(action.operation), names[to - 1])];
    }
    case 'retryRequest':
      return [spelling.retry(names[action.to - 1])];
    case 'expireTimer':
      return [spelling.timeout(names[action.server - 1])];
    case 'transfer':
      return [spelling.transfer(names[action.to - 1])];
    default:
      return linesOfActions(actions.filter(isFaultOrRepair), { spelling, names, sites: frame.network.sites });
  }
}
