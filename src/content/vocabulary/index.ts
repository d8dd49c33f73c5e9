/**
 * The vocabulary for writing scenarios, chapters, and challenges, such as `act.crash(2)`, `on.rule('grantVote')`,
 * `fact.servers(1, 3)`, and `ms(20)`.
 */
export * as act from './act';
export * as fact from './fact';
export { ms } from './ms';
export * as on from './on';
