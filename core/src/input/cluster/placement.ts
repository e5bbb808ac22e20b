/**
 * Defines PD's placement rules and TiDB's placement policies as they are read from files, with the places of their
 * parts.
 */

import type { MapNode, Place } from '../../base/text/tree/node';
import type { PdRule, RuleGroup, RuleRole } from '../../engines/placement/model/rule';

/** A word with its place in a file. */
export interface PlacedWord {
  readonly text: string;
  readonly at: Place;
}

/** A label key or value that a rule or a policy mentions, even if PD or TiDB would reject that rule or policy. */
export interface LabelWord {
  readonly kind: 'label-key' | 'label-value';
  readonly text: string;
  /** For a label value, the label's key. */
  readonly of?: string;
  /**
   * The place of the word. If a policy's option only implies the key, as `REGIONS` implies `region`, the option's
   * place.
   */
  readonly at: Place;
  /** True if the word is inside an SQL string, so that a replacement must not add quotes. */
  readonly bare?: true;
}

/** The places of a constraint's parts. `values` has the same order as the constraint's values. */
export interface ConstraintPlaces {
  readonly at: Place;
  readonly key: Place;
  readonly values: readonly Place[];
}

/** A rule that PD would accept, with its places. */
export interface WrittenRule {
  readonly rule: PdRule;
  /** The token that names the rule: its id, or the option of a policy. */
  readonly at: Place;
  readonly countAt: Place;
  /** The rule's object in a JSON file. A policy's rule has none. */
  readonly map?: MapNode;
  /** The places of the constraints, in the order of `rule.labelConstraints`. */
  readonly constraints: readonly ConstraintPlaces[];
  /** The places of the location labels, in the order of `rule.locationLabels`. */
  readonly locationLabels: readonly Place[];
  /**
   * The rule's start and end keys, if they lack TiKV's key encoding. PD rejects such keys unless its `key-type` is
   * `raw`.
   */
  readonly bareKeys?: readonly PlacedWord[];
}

/** A rule group with its place. */
export interface WrittenGroup {
  readonly group: RuleGroup;
  readonly at: Place;
}

/**
 * What a rule file holds:
 * - `rules`: a list of rules, which are added to PD's rules.
 * - `bundle`: one group with its rules, which replaces that group in PD.
 * - `bundles`: a list of bundles, which replaces all groups.
 * - `groups`: only the settings of groups.
 */
export type RuleFileShape = 'rules' | 'bundle' | 'bundles' | 'groups';

export interface RuleFile {
  readonly path: string;
  /** True if the file is a dump, and therefore has all of PD's rules. */
  readonly isDump?: true;
  /** True if the user named the file, and it changes the rules of a dump that was only found. */
  readonly outranksDump?: true;
  readonly shape: RuleFileShape;
  readonly rules: readonly WrittenRule[];
  readonly groups: readonly WrittenGroup[];
  readonly words: readonly LabelWord[];
}

/** An SQL placement policy, with the rules that TiDB sends to PD for each table that uses the policy. */
export interface PlacementPolicy {
  readonly name: string;
  readonly at: Place;
  readonly rules: readonly WrittenRule[];
  /** The tables that use the policy for the whole table, and not only for a partition. A name may lack its database. */
  readonly tables: readonly string[];
  /** The `SURVIVAL_PREFERENCES`, coarse to fine. They are the location labels of all the policy's rules. */
  readonly survivalPreferences: readonly PlacedWord[];

  /** The empty range after the policy's last option, where another option can be inserted. */
  readonly end: Place;
}

/** An object that a policy can be attached to. Its `name` has the database if the statement or a USE gives it. */
export interface PolicyTarget {
  readonly kind: 'TABLE' | 'DATABASE' | 'RANGE';
  readonly name: string;
  /**
   * The database and the table as separate names. Present only if either name contains a dot, so that `name` cannot be
   * split.
   */
  readonly parts?: readonly string[];
  readonly partition?: string;
}

/** A `PLACEMENT POLICY = p` clause, which attaches a policy to a target. `policy` is undefined for `DEFAULT`. */
export interface Attachment {
  readonly policy: PlacedWord | undefined;
  readonly target: PolicyTarget | undefined;
  /** The position of the clause in its file. */
  readonly offset: number;
}

/** The policy that a database has at the end of a file. It is only the default for tables that are created later. */
export interface DatabasePolicy {
  readonly name: string;
  readonly policy: PlacedWord;
  /** True if the file creates the database, so that it has no older tables than those of the file. */
  readonly isNew: boolean;
  /** Its known tables. Each name has the database. */
  readonly tables: readonly { readonly name: string; readonly hasPolicy: boolean }[];
}

/** All placement rules and policies in the files beside a cluster. */
export interface Placement {
  readonly ruleFiles: readonly RuleFile[];
  readonly policies: readonly PlacementPolicy[];
  /** True if a file has statements about policies, even if they only drop some. */
  readonly statesPolicies?: boolean;
  /** The clauses that attach policies, in the order of the files. */
  readonly attachments: readonly Attachment[];
  readonly databases?: readonly DatabasePolicy[];
  readonly words: readonly LabelWord[];
}

export type { RuleRole };
