import type { Described } from '../base/findings/described';
import type { Edit, Finding, Fix, Related, Severity } from '../base/findings/finding';
import type { Message, MessageArguments, Template } from '../base/messages/message';
import type { Unrendered } from '../base/messages/rendered';
import type { Place } from '../base/text/tree/node';
import type { Cluster, Role } from '../input/cluster/cluster';
import type { Fact } from '../model/description/facts';
import type { GuessNote } from '../model/results/outcome';
import type { RuleContext } from './context';

/**
 * A rule is data plus one pure function. Its severity means:
 * - error: the deployer, TiDB Operator, the API server or a server rejects the file, or the file cannot work as
 *   written, or a single failure loses service or data although the plan or the labels say that it must not.
 * - warning: the cluster runs, but under a named condition it breaks or a setting has no effect.
 * - information: advice, or a finding that depends on a guess.
 * - hint: a cosmetic issue.
 */
export interface Rule extends Described {
  /**
   * True if the rule does not need a whole cluster, and so also runs on a fragment, such as a scale-out file or a
   * single group of TiDB Operator 2.
   */
  readonly onFragments?: boolean;
  /**
   * The roles that the rule reads. If set, the rule also runs on a TiDB Operator 2 fragment, provided that the fragment
   * has a group for each of these roles.
   */
  readonly needs?: readonly Role[];
  /**
   * The facts about the cluster that the rule depends on, such as `storeLabels`. The rule is skipped if one of them
   * is unknown.
   */
  readonly facts?: readonly Fact[];
  /**
   * The names of the message arguments that only say where a fault is, such as a store's address. Findings that
   * differ only in these arguments are joined into one, so their fixes must work when all are applied together.
   */
  readonly varyingArgs?: readonly string[];
  /** True if the rule may place a sample of Regions or search for a count of nodes. That takes too long for a keystroke. */
  readonly usesSample?: true;
  /** True if its findings rest on the amount of data or on the QPS. They then name the day of those figures. */
  readonly judgesLoad?: true;
  /** True if some violations are errors, although the rule's own severity is lower. */
  readonly raisesToError?: true;
  readonly check: (cluster: Cluster, context: RuleContext) => Iterable<Violation>;
}

/** A fault that a rule reports. `run.ts` turns it into a finding by adding the rule's code and severity. */
export interface Violation {
  readonly at: Place;
  readonly template: Template;
  readonly args?: MessageArguments;
  /** Other places that the finding points to. Undefined items are dropped. */
  readonly related?: readonly (Related | undefined)[];
  readonly fixes?: readonly Fix[];
  readonly unknownPlace?: Finding['unknownPlace'];
  /**
   * Overrides the rule's severity. Use it only in cases that the rule's page in `docs/rules` describes. A higher
   * severity needs `raisesToError`.
   */
  readonly severity?: Severity;
  /** Overrides the rule's `judgesLoad`. */
  readonly judgesLoad?: boolean;
  /** Set if the fault vanishes at the low end of a guess. The finding then starts with that guess. */
  readonly guess?: Unrendered<GuessNote> | undefined;
  /** A key for what the finding is about, usually the rule's code. The JSON result passes it on. */
  readonly topic?: string;
  /** The path of the faulty value, as TiDB Operator or the Kubernetes API server spells it in its own errors. */
  readonly upstreamPath?: string;
  readonly tags?: Finding['tags'];
}

export type { Edit, Finding, Fix, Message, Related, Severity, Template };
