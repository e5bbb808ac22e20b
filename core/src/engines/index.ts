/**
 * The entry point of the engines for code outside the core. The engines implement the logic of real systems: Raft,
 * elections, PD's decisions and sizing formulas. They read no files.
 */

export { derivationLines } from './formula/derivation';
