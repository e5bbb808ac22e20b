import type { Described } from '../base/findings/described';
import type { Edit, Finding, Fix, Related, Severity } from '../base/findings/finding';
import type { Arguments, Message, Template } from '../base/messages/message';
import type { Place } from '../base/text/tree/node';
import type { Cluster, Role } from '../input/cluster/cluster';
import type { Fact } from '../model/description/facts';
import type { RuleContext } from './context';

/**
 * A rule is data plus one pure function. Its severity means:
 * - error: the deployer, TiDB Operator, the API server or a server rejects the file, or it cannot work as written, or
 * a single failure loses service or data although the plan or the labels say that it must not.
 * - warning: the cluster runs, but under a named condition it breaks or a setting has no effect.
 * - information: advice, or a finding that depends on a guess.
 * - hint: a cosmetic issue.
 */
export interface Rule extends Described {
  /** True if the rule needs no whole cluster, and also runs on a fragment such as a scale-out file or a single group. */
  readonly onFragments?: boolean;
  /** The only components that the rule reads. It then also runs on TiDB Operator 2 groups that include all of them. */
  readonly needs?: readonly Role[];
  /** The facts that the rule depends on. The rule is skipped if one of them is unknown. */
  readonly facts?: readonly Fact[];
  /**
   * The message arguments that only say where a fault is, such as a store's address. Findings that differ only in
   * these are joined into one (`check/habits.ts`), so their fixes must work when all are applied together.
   */
  readonly perPlace?: readonly string[];
  readonly check: (cluster: Cluster, context: RuleContext) => Iterable<Violation>;
}

/** A fault that a rule reports. The runner adds the code and the default severity. */
export interface Violation {
  readonly at: Place;
  readonly template: Template;
  readonly args?: Arguments;
  readonly related?: readonly (Related | undefined)[];
  readonly fixes?: readonly Fix[];
  /** Overrides the rule's severity. Use it only to lower the severity, in cases that the rule's page describes. */
  readonly severity?: Severity;
  readonly topic?: string;
  readonly upstreamPath?: string;
  readonly tags?: Finding['tags'];
}

export type { Edit, Finding, Fix, Message, Related, Severity, Template };
