/** The failures that the counts leave room for. */
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Subject } from './subject';

export type Failure = 'store' | 'machine' | 'domain';

/** What may fail, by `objectives.survive`; one store where the plan names nothing. Who survives a zone survives a machine. */
export interface Survived {
  readonly failures: readonly Failure[];
  /** Domains of the level that may fail, or of the widest one; undefined where only machines are told apart. */
  readonly domains: number | undefined;
}

export function survivedBy({ plan, wanted }: Pick<Subject, 'plan' | 'wanted'>): Survived {
  const level = plan?.objectives.survive?.value.toLowerCase();
  const domains = wanted.domains.level === undefined ? undefined : wanted.domains.domains.length;
  if (wanted.survives) return { failures: ['machine', 'domain'], domains };
  if (level === 'none') return { failures: [], domains };
  return { failures: [level !== undefined && isMachineLevel(level) ? 'machine' : 'store'], domains };
}

/** Nodes that one failure leaves of `count`, which stand evenly in their domains, `onMachine` to a machine. */
export function leftOf(count: number, failure: Failure, domains: number, onMachine: number): number {
  const lost = { store: 1, machine: onMachine, domain: Math.ceil(count / domains) }[failure];
  return Math.max(0, count - lost);
}
