/** Entry point of the thread in which readers' own code runs. */

import { fuzzUserProtocol } from '../user-code/protocols/fuzz';
import { recordUserProtocol } from '../user-code/protocols/run-user-protocol';
import { sendWatchdogPingsDuringCalls } from '../user-code/rules/compile';
import { fuzzUserFunction } from '../user-code/rules/fuzz';
import { recordUserFunction } from '../user-code/rules/record-user-function-run';
import { createWorkerHandler } from './message-handler';

const handle = createWorkerHandler((message) => self.postMessage(message), {
  fuzzUserFunction,
  recordUserFunction,
  fuzzUserProtocol,
  recordUserProtocol,
});
sendWatchdogPingsDuringCalls(() => self.postMessage({ type: 'alive' }));
self.onmessage = ({ data }) => handle(data);
