import { useMemo, useRef } from 'react';
import { ClientHistoryChecker } from '../../engine/invariants/client-history-checker';
import { type LinearizedOperation, operationKey } from '../../engine/invariants/key-linearizability-checker';
import { addClientEventsToHistory } from '../../engine/invariants/linearizability-check';
import type { Violation } from '../../engine/invariants/safety-property';
import type { Microseconds, Transition } from '../../engine/sim';
import type { AnySafetyMonitor } from '../../engine/trace/protocol-kit';
import { clusterAt, traceObserverAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { CLIENT_TEXTS, NOTICE_TEXTS, type NoticeTexts, useTexts } from '../../i18n';
import { type NamedOperationInterval, OperationHistory } from '../../picture/timeline/OperationHistory';
import type { TimeAxis, TimeWindow } from '../../picture/timeline/time-axis';
import { timeWindowSpanForRate } from '../../picture/timeline/timeline-lanes';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { formatOperation, returnsValue } from '../../store/texts/operation-text';
import { useSize } from '../../ui';

/** The operations leading up to the play head, with one lane for each client. */
export function ClientHistory({ violations }: { readonly violations: readonly Violation<string>[] }) {
  const store = useAppStore();
  const texts = useTexts(NOTICE_TEXTS);
  const print = useTexts(CLIENT_TEXTS).written;
  const words = texts.safety.history;
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const now = useFrameSelector((frame) => frame.time);
  const trace = useAppState((state) => state.session.trace);
  const rate = useAppState((state) => state.playback.rate);
  const violation = violations.find(({ property }) => property === 'linearizability') ?? null;
  const window = useMemo(() => windowOf(now, timeWindowSpanForRate(rate), violation), [now, rate, violation]);
  const operations = useMemo(() => operationsWithin(trace as RaftTrace, window.from, now), [trace, window.from, now]);
  const intervals = useMemo(
    () => namedIntervals(operations, violation, texts, print),
    [operations, violation, texts, print],
  );
  const clients = useMemo(() => [...new Set(intervals.map(({ client }) => client))].sort((a, b) => a - b), [intervals]);
  const axis = useMemo((): TimeAxis => ({ ...window, left: 30, right: Math.max(60, width - 6) }), [window, width]);
  return (
    <section className="client-history">
      <h3>{words.title}</h3>
      <p className="property__fine">{words.hint}</p>
      <div ref={box}>
        {clients.length === 0 ? <p>{words.empty(window.from)}</p> : null}
        {clients.length === 0 || width === 0 ? null : (
          <OperationHistory
            intervals={intervals}
            clients={clients}
            axis={axis}
            now={now}
            onSeek={(time) => {
              store.pause();
              store.seek(time);
            }}
          />
        )}
      </div>
    </section>
  );
}

/**
 * The span of time to show before the play head. It's extended to include a violation's evidence, unless that's too far
 * back.
 */
function windowOf(now: Microseconds, span: Microseconds, violation: Violation<string> | null): TimeWindow {
  const first = violation?.proof[0].at ?? now;
  const from = first > now - 8 * span ? Math.min(now - span, first - span / 10) : now - span;
  return { from: Math.max(0, Math.round(from)), to: Math.max(now, span) + Math.round(span / 12) };
}

function namedIntervals(
  operations: readonly LinearizedOperation[],
  violation: Violation<string> | null,
  texts: NoticeTexts,
  print: (operation: string) => string,
): NamedOperationInterval[] {
  const culprit = violation?.proof.find(({ role }) => role === 'asked')?.seq ?? -1;
  return operations.map(({ client, serial, operation, failed, invoked, returned, answer, ...placed }) => {
    const { status, point } = failed === undefined ? placed : ({ status: 'fail', point: null } as const);
    const isRead = returnsValue(operation) && failed?.type !== 'put';
    const isFault = invoked.seq === culprit;
    const facts = { client, isRead, value: answer, status, isFault, from: invoked.at, to: returned?.at ?? null, point };
    // A failed compare-and-swap returns the current value.
    const written = failed === undefined ? print(formatOperation(operation)) : `${formatOperation(failed)} ✗`;
    const label = isRead && placed.status === 'ok' ? `${written} ${answer ?? '∅'}` : written;
    const name = texts.safety.history.operation({ ...facts, operation: written });
    return { ...facts, key: `${client}-${serial}`, label, name };
  });
}

/**
 * The operations between `from` and `upTo`, as known at `upTo`, in order of invocation. Those that are known to have
 * taken effect include their linearization point.
 */
function operationsWithin(trace: RaftTrace, from: Microseconds, upTo: Microseconds): readonly LinearizedOperation[] {
  const found = new Map<string, LinearizedOperation>();
  const place = (operation: LinearizedOperation) => found.set(operationKey(operation), operation);
  const monitor = traceObserverAt(trace, from) as AnySafetyMonitor | null;
  const history = (monitor?.history?.() ?? historyFrom(trace, from)).clone(place);
  for (const operation of history.open()) if (operation.status === 'pending') place(operation);
  for (const transition of transitionsBetween(trace, from, upTo)) {
    addClientEventsToHistory(history, transition);
    // The checker stops tracking a key once its history isn't linearizable, but that key's operations are still shown.
    for (const operation of operationsIn(transition, found)) place(operation);
  }
  history.open().forEach(place);
  return [...found.values()].sort((a, b) => a.invoked.seq - b.invoked.seq);
}

/** Builds a history from the clients' pending operations, for protocols whose monitor doesn't keep one. */
function historyFrom(trace: RaftTrace, time: Microseconds): ClientHistoryChecker {
  const history = new ClientHistoryChecker();
  for (const { id: client, pending } of clusterAt(trace, time).clients) {
    for (const { serial, operation, invokedAt: at } of pending) {
      history.note({ type: 'invoke', client, serial, operation, at, seq: 0 });
    }
  }
  return history;
}

/** The operations that begin or end in a transition. They have no linearization point. */
function operationsIn(
  { at, seq, events }: Transition,
  known: ReadonlyMap<string, LinearizedOperation>,
): LinearizedOperation[] {
  return events.flatMap((event): LinearizedOperation[] => {
    if (event.type === 'invoke') {
      const { client, serial, operation } = event;
      const invoked = { at, seq };
      return [{ client, serial, operation, invoked, returned: null, status: 'pending', answer: null, point: null }];
    }
    const begun = event.type === 'return' ? known.get(operationKey(event)) : undefined;
    if (event.type !== 'return' || begun === undefined || begun.returned !== null) return [];
    const status = event.status === 'unknown' ? 'unknown' : 'ok';
    const failed = event.status === 'fail' ? { failed: begun.operation } : {};
    return [{ ...begun, ...failed, returned: { at, seq }, status, answer: event.value }];
  });
}
