/** The components that parse a recording. They reach each other through this object. */

import { RecordingCaveatCounter } from './caveat-counter';
import { RecordedCommandParser } from './command-parser';
import { JsonFieldReader } from './json-field-reader';
import { RecordedMessageParser } from './message-parser';
import { RecordedMessagesInFlight } from './messages-in-flight';
import { NodeIdRegistry } from './node-id-registry';
import { RecordedLogPool } from './recorded-log-pool';
import { RecordedStateParser } from './state-parser';
import { RecordedStepBuilder } from './step-builder';

export class RecordingParserContext {
  readonly reader = new JsonFieldReader();
  readonly names = new NodeIdRegistry(this.reader);
  readonly commands = new RecordedCommandParser(this);
  readonly logs = new RecordedLogPool(this);
  readonly states = new RecordedStateParser(this);
  readonly messages = new RecordedMessageParser(this);
  readonly traffic = new RecordedMessagesInFlight();
  readonly steps = new RecordedStepBuilder();
  readonly remarks = new RecordingCaveatCounter();
}
