import { talkKindOf } from '../../engine/board';
import type { ServerId } from '../../engine/cluster-model';
import type { ServerHost } from '../../engine/sim';
import type { BoardTexts } from '../../i18n';
import type { BoardGesture } from '../../views/by-hand/useBoardGesture';
import { moveInWords } from './puzzle-words';

/** The handles of a board, on which a tap chooses a server. */
export const handlesOf = (hosts: readonly ServerHost[], { from }: BoardGesture, texts: BoardTexts) => ({
  canSend: (id: ServerId) => hosts[id - 1]?.status === 'up',
  writable: hosts.flatMap(({ id, status, server }) =>
    status === 'up' && server.role === 'leader' ? { id, lastIndex: server.log.index } : [],
  ),
  tapLabelOf: (id: ServerId) =>
    from === null || from === id
      ? texts.choose(talkKindOf(hosts[id - 1], id), id)
      : moveInWords({ type: 'talk', from, to: id }, hosts, texts),
});
