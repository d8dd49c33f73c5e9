import { saveAttempt } from './practice-record';

export const saveTurn = (tour: string, step: string, isMissed: boolean): void =>
  saveAttempt(`turn/${tour}/${step}`, isMissed ? 'wrong' : 'right');
