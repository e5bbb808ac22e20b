/**
 * The logic of the real systems: Raft, elections, PD's decisions, and the formulas of sizing. An engine reads no files.
 */

export { derivationLines } from './formula/derivation';
