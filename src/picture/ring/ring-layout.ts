/**
 * Lays out the servers on a ring, with only messages and a tally inside it and the labels outside. The logs go in one
 * table beside or below the ring, except that a lesson's short logs go next to their servers.
 */
import type { ServerId } from '../../engine/cluster-model';
import { boxOfDisc, boxOfLabel } from '../marks/mark-box';
import { MARGIN_OF_DISC, MIN_COLUMN, sizesFor } from '../marks/sizes';
import { type Box, boxAround } from '../primitives/geometry';
import {
  byServer,
  type LayoutNeeds,
  noteAndHeight,
  roomOfClient,
  type Seat,
  type StageLayout,
} from '../stage/layout/stage-layout';
import { tableBesideRing } from '../table/table-layout';
import { placeClients, roomBesideClients, topOfLabels } from './ring-clients';
import { labelsOfSeats } from './ring-labels';
import { cellHeightIn, logOfSeat, logsAtServers } from './ring-logs';
import { pointOnRing, ringPaths } from './ring-paths';
import { divideStage, largestRing } from './ring-size';

export function ringLayout(needs: LayoutNeeds): StageLayout {
  const { seating, entries } = needs;
  const sizes = sizesFor(needs);
  const { note, countAboveNote, trips, height } = noteAndHeight(needs, sizes);
  const own = logsAtServers(needs, sizes);
  const { zone, box, scale = 1 } = divideStage(needs, sizes, height, entries !== 0 && own === null);
  const column = Math.max(MIN_COLUMN, scale * sizes.column);
  const table = box && tableBesideRing(needs, { ...sizes, column, cell: (sizes.cell * column) / sizes.column }, box);
  const room = roomBesideClients(needs, zone, sizes);
  const { ring, labels } = largestRing(room, needs, sizes, own);
  const cellHeight = cellHeightIn(ring, sizes);
  const clients = placeClients(needs, ring, zone, sizes);
  const around = { ...labels, room, top: topOfLabels(clients, room, sizes), cellHeight, logs: own };
  const words = labelsOfSeats(needs, ring, around, sizes);
  const seats = byServer(
    seating,
    (place, id): Seat => ({
      ...pointOnRing(ring, place),
      ...words[place],
      values: null,
      log: logOfSeat(place, ring, own, cellHeight),
      ...table?.rows[id - 1],
    }),
  );
  const hub = seating.length < 3 ? null : { ...ring.hub, r: Math.min(ring.rx, ring.ry) - ring.r };
  const logs = table?.logs ?? (own && { ...own.columns, hasCommands: true, cellHeight, table: null });
  const roomOfServer = (id: ServerId, hasLabel: boolean): Box[] => {
    const { name, label, log, ...seat } = seats[id - 1];
    const width = (logs?.column ?? 0) * ((entries ?? 0) + 1);
    const row = box ?? { x: log.x - log.align * width, width };
    const cells = logs === null ? [] : [{ ...row, y: log.y - 1.5 * cellHeight, height: 3 * cellHeight }];
    const named = name ? [boxOfLabel(name, { ...sizes, label: (needs.name ?? 0) * sizes.note })] : [];
    return [
      boxOfDisc(seat, ring.r),
      ...named,
      ...cells,
      ...(label === null || !hasLabel ? [] : [boxOfLabel(label, sizes)]),
    ];
  };
  // With a single server, mirror the clients' boxes around the hub, so that the server stays in the middle of the
  // frame.
  const balanced = (one: Box) => (seating.length > 1 ? one : [one, { ...one, x: 2 * ring.hub.x - one.x - one.width }]);
  return {
    arrangement: 'ring',
    size: { width: needs.width, height: needs.height },
    sizes,
    r: ring.r,
    lane: 0,
    seating,
    seats,
    hub,
    logs,
    clients,
    note,
    countAboveNote,
    isCountBelow: needs.isCountBelow,
    trips,
    roomOf: (servers, shown) => [
      ...servers.flatMap((id) => roomOfServer(id, shown.labels)),
      ...(shown.clients ? clients.flatMap((client) => roomOfClient(client, sizes)).flatMap(balanced) : []),
      ...(shown.counts && hub !== null ? [boxAround(hub, 2 * hub.r, 1.3 * hub.r)] : []),
    ],
    ...ringPaths(ring, own === null ? 0 : cellHeight / 2 + MARGIN_OF_DISC),
  };
}
