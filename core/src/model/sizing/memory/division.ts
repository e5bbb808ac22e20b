/**
 * Divides the memory of one machine among the processes that have a limit. Findings, fixes, remedies and new clusters all
 * take their values from here. The *part* of a process is the most that it may take.
 */

import { sum } from '../../../base/collections/sum';
import { divideToEqualFill } from '../../mean-shares/level-out';
import { defaultLimitShare } from './sessions';

export type LimitedRole = 'tikv' | 'tidb' | 'tiflash';

/** What a process asks for, in bytes. */
export interface Claim {
  readonly role: LimitedRole;
  readonly least: number;
  readonly most: number;
}

/** The share of its limit that TiKV expects its block cache to take. Source: tikv/tikv, src/config/mod.rs. */
export const cacheShareOfLimit = 0.6;

/** The default limit of each process, as a share of the memory that it sees. */
export const defaultLimitShares: Readonly<Record<LimitedRole, number>> = {
  tikv: 0.75,
  tidb: defaultLimitShare,
  tiflash: defaultLimitShare,
};

/** A store turns memory into cache, while TiDB only needs room for its connections and for a few large statements. */
const weights: Readonly<Record<LimitedRole, number>> = { tikv: 5, tidb: 3, tiflash: 5 };

/**
 * Returns the share of a machine that its processes usually divide. Stores alone divide what one would take. Different
 * roles seldom reach their limits together, so they leave less. Source: TiDB documentation, hybrid-deployment-topology.
 */
export function usualShareOf(roles: readonly LimitedRole[]): number {
  return roles.every((role) => role === 'tikv') ? defaultLimitShares.tikv : 0.85;
}

/** Returns the part of each claim, or undefined if `bytes` are too few for them. */
export function partsOf(bytes: number, claims: readonly Claim[]): number[] | undefined {
  if (claims.some(({ least, most }) => least > most) || sum(claims.map(({ least }) => least)) > bytes)
    return undefined;
  return divideToEqualFill(
    claims.map(({ role, least, most }) => ({ count: 1, weight: weights[role], held: 0, least, most })),
    Math.min(bytes, sum(claims.map(({ most }) => most))),
  );
}

/** Returns the parts on a machine that is still to be set up. `keptBytes` are for the processes without a limit. */
export function newParts(totalBytes: number, roles: readonly LimitedRole[], keptBytes = 0): number[] {
  const claims = roles.map((role) => ({ role, least: 0, most: defaultLimitShares[role] * totalBytes }));
  return partsOf(Math.max(0, usualShareOf(roles) * totalBytes - keptBytes), claims) ?? [];
}
