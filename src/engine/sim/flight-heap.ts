/** A binary heap of flights ordered by (due, key). A plain array, so that the cluster remains plain data. */
import type { Flight } from './cluster-state';
import type { ProtocolTypes } from './protocol-types';

export function pushFlight<P extends ProtocolTypes>(heap: Flight<P>[], flight: Flight<P>): void {
  let hole = heap.length;
  heap.push(flight);
  while (hole > 0) {
    const parent = (hole - 1) >> 1;
    if (!isBefore(flight, heap[parent])) break;
    heap[hole] = heap[parent];
    hole = parent;
  }
  heap[hole] = flight;
}

/** Removes and returns the earliest flight. The heap must not be empty. */
export function popFlight<P extends ProtocolTypes>(heap: Flight<P>[]): Flight<P> {
  const first = heap[0];
  const last = heap.pop() as Flight<P>;
  if (heap.length > 0) sink(heap, last);
  return first;
}

/** Replaces or removes flights: `change` returns the new flight, or null to remove it. */
export function updateFlightsInHeap<P extends ProtocolTypes>(
  heap: Flight<P>[],
  change: (flight: Flight<P>) => Flight<P> | null,
): void {
  const flights = heap.splice(0);
  for (const flight of flights) {
    const kept = change(flight);
    if (kept !== null) pushFlight(heap, kept);
  }
}

function sink<P extends ProtocolTypes>(heap: Flight<P>[], flight: Flight<P>): void {
  const { length } = heap;
  let hole = 0;
  for (;;) {
    let child = 2 * hole + 1;
    if (child >= length) break;
    if (child + 1 < length && isBefore(heap[child + 1], heap[child])) child++;
    if (!isBefore(heap[child], flight)) break;
    heap[hole] = heap[child];
    hole = child;
  }
  heap[hole] = flight;
}

function isBefore<P extends ProtocolTypes>(a: Flight<P>, b: Flight<P>): boolean {
  return a.due < b.due || (a.due === b.due && a.key < b.key);
}
