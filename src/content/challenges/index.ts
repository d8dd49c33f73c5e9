export * from './catalog';
export * from './challenge-builders';
export * from './challenge-progress';
