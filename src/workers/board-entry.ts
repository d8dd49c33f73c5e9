/** Entry point of the puzzle board's worker. */
import { BOARD_TASKS } from '../engine/board/search/board-tasks';
import { createWorkerHandler } from './message-handler';

const handle = createWorkerHandler((message) => self.postMessage(message), BOARD_TASKS);
self.onmessage = ({ data }) => handle(data);
