import type { Described } from '../base/findings/described';
import type { Edit, Finding, Fix, Related, Severity } from '../base/findings/finding';
import type { Arguments, Message, Template } from '../base/messages/message';
import type { Place } from '../base/text/tree/node';
import type { Cluster, Role } from '../input/cluster/cluster';
import type { Fact } from '../model/description/facts';
import type { RuleContext } from './context';

/**
 * A rule is data and one pure function. Severity: error = the deployer, TiDB Operator, the API server or a
 * server refuses it, or it cannot work as written, or a single failure loses service or data where the plan
 * or the labels say it must not; warning = it runs but breaks, or does nothing, under a named condition;
 * information = advice, or what depends on a guess; hint = cosmetic.
 */
export interface Rule extends Described {
  /** Runs on fragments too (a scale-out file, a lone group): only for rules that need no whole cluster. */
  readonly onFragments?: boolean;
  /**
   * The components that it looks at, where they are enough: it runs on a part of a cluster that has the whole of each. A group of
   * TiDB Operator v2 is whole.
   */
  readonly needs?: readonly Role[];
  /** The facts that it judges by. It keeps silent while one of them is unknown. */
  readonly facts?: readonly Fact[];
  /**
   * The arguments of its messages that only say where a fault is, such as a store's address. Findings that differ in nothing else
   * come from one habit, and are joined (`check/habits.ts`). Their fixes must work when all are applied together.
   */
  readonly perPlace?: readonly string[];
  readonly check: (cluster: Cluster, context: RuleContext) => Iterable<Violation>;
}

/** What a rule reports; the runner adds code and severity. */
export interface Violation {
  readonly at: Place;
  readonly template: Template;
  readonly args?: Arguments;
  readonly related?: readonly (Related | undefined)[];
  readonly fixes?: readonly Fix[];
  /** Only to lower the rule's own severity, where the page says when. */
  readonly severity?: Severity;
  readonly topic?: string;
  readonly upstreamPath?: string;
  readonly tags?: Finding['tags'];
}

export type { Edit, Finding, Fix, Message, Related, Severity, Template };
