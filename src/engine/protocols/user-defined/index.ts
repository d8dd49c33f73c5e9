/** The kit of user protocols. A run holds the code; its effects are recorded by the worker that runs it. */
import type { ProtocolKit } from '../../trace/protocol-kit';
import type { UserProtocolTypes } from './behavior-types';
import { behaviorFromRecordedCalls, recordedCallsOf } from './recorded-call-cache';
import { createUserProtocolKit } from './user-protocol-kit';

export const PROTOCOL_KIT = {
  ...createUserProtocolKit((world) => behaviorFromRecordedCalls(world.run as never)),
  // User code sets its own timeouts, so this action has no effect.
  idle: ['setTiming'],
  knownUntil: (run) => Math.max(0, recordedCallsOf(run).until),
  safetyPropertiesOf: (run) => recordedCallsOf(run).recording?.promises ?? [],
} as ProtocolKit<UserProtocolTypes>;
