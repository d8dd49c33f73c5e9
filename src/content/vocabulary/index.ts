/**
 * The vocabulary for writing lessons, such as `act.crash(2)`, `on.rule('grantVote')`, `fact.servers(1, 3)`, and
 * `ms(20)`.
 */
export * as act from './act';
export * as fact from './fact';
export { ms } from './ms';
export * as on from './on';
