/** Steps through the events of one server, or through one exchange of messages. */
import { type AnyTransition, isServerToServerPacket, type Microseconds } from '../engine/sim';
import {
  findAdjacentRpcPhase,
  findAdjacentServerTransition,
  nearestRpcExchange,
  type RpcExchange,
  rpcExchangeOfMessage,
} from '../engine/trace/find-adjacent-event';
import type { Trace } from '../engine/trace/trace-types';
import type { TimeDirection } from './app-state';
import { pause, seek } from './playback/playback';
import { patchAppState, type StoreInternals, showNotice } from './store-internals';

/** The message exchange that the last step followed, and the time where that step ended. */
interface SteppedExchange {
  readonly trace: Trace;
  readonly time: Microseconds;
  readonly exchange: RpcExchange;
}

const steppedExchanges = new WeakMap<StoreInternals, SteppedExchange>();

/** Moves to the next or previous event of the selected server and pauses. */
export function stepOfServer(core: StoreInternals, direction: TimeDirection): void {
  const { selection } = core.state.getState().view;
  if (selection?.type !== 'server') {
    showNotice(core, { type: 'noServer' });
    return;
  }
  go(core, direction, findAdjacentServerTransition(core.playhead.trace, core.playhead.time, direction, selection.id));
}

/**
 * Moves to the next or previous step of an exchange, in which a request is sent, the request arrives, and the reply
 * arrives. If the play head hasn't moved since the last step, it stays with that exchange. Otherwise, it follows the
 * selected message's exchange, or else the nearest one, limited to the selected server if there is one.
 */
export function stepOfRound(core: StoreInternals, direction: TimeDirection): void {
  const { trace, time } = core.playhead;
  const exchange = exchangeFor(core, direction);
  const found = exchange === null ? null : findAdjacentRpcPhase(trace, time, direction, exchange);
  go(core, direction, found);
  if (exchange === null || found === null) return;
  steppedExchanges.set(core, { trace, time: found.at, exchange });
  showMessage(core, found, exchange);
}

function exchangeFor(core: StoreInternals, direction: TimeDirection): RpcExchange | null {
  const { trace, time } = core.playhead;
  const last = steppedExchanges.get(core);
  if (last?.trace === trace && last.time === time) return last.exchange;
  const { selection } = core.state.getState().view;
  if (selection?.type === 'message') {
    const view = core.publisher.frame().messages.find(({ key }) => key === selection.key);
    if (view !== undefined) return rpcExchangeOfMessage(view);
  }
  return nearestRpcExchange(trace, time, direction, selection?.type === 'server' ? selection.id : null);
}

/** Selects the message just sent, unless a server is selected. */
function showMessage(core: StoreInternals, { events }: AnyTransition, exchange: RpcExchange): void {
  const { selection } = core.state.getState().view;
  if (selection?.type === 'server') return;
  for (const event of events) {
    if (event.type !== 'send') continue;
    const { key, packet } = event.flight;
    if (!isServerToServerPacket(packet)) continue;
    const of = rpcExchangeOfMessage({
      ...core.playhead.trace.kit.appearanceOf(packet),
      from: packet.from,
      to: packet.to,
    });
    if (of.from !== exchange.from || of.to !== exchange.to) continue;
    patchAppState(core, 'view', { selection: { type: 'message', key } });
    return;
  }
}

function go(core: StoreInternals, direction: TimeDirection, found: AnyTransition | null): void {
  pause(core);
  if (found !== null) seek(core, found.at);
  else if (direction < 0) seek(core, 0);
  else showNotice(core, { type: 'noStep' });
}
