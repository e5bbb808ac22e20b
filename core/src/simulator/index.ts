/** Runs failures, operations and writes on a cluster's description, in virtual time. */

export { failureScript, failureWords } from './simulation/script/failure';
export { operationScript } from './simulation/script/operation';
export { scenarioScript } from './simulation/script/scenario';
export type { Script } from './simulation/script/script';
