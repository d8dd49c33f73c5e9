import { WORLD_ACTION_TYPES } from '../sim';
import type { ProtocolKit } from './protocol-kit';

/** Whether a protocol supports actions of this type. */
export const protocolSupportsAction = (
  { actions, idle = [] }: Pick<ProtocolKit, 'actions' | 'idle'>,
  type: string,
): boolean => (WORLD_ACTION_TYPES.includes(type) && !idle.includes(type)) || actions.includes(type);
