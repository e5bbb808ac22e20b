/** Defines placement rules and policies as they are read from files: PD's rule, with the places of its parts. */

import type { Place } from '../../base/text/tree/node';
import type { Rule, RuleGroup, RuleRole } from '../../engines/placement/model/rule';

/** A word with its place in a file. */
export interface PlacedWord {
  readonly text: string;
  readonly at: Place;
}

/** A label key or value that a rule or a policy mentions, even if PD or TiDB would reject that rule or policy. */
export interface LabelWord {
  readonly kind: 'label-key' | 'label-value';
  readonly text: string;
  /** The key that a value belongs to. */
  readonly of?: string;
  /** The place of the word. For a key that an option only implies, the place of that option. */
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
  readonly rule: Rule;
  /** The token that names the rule: its id, or the option of a policy. */
  readonly at: Place;
  readonly countAt: Place;
  /** In the order of `rule.labelConstraints`. */
  readonly constraints: readonly ConstraintPlaces[];
  /** In the order of `rule.locationLabels`. */
  readonly locationLabels: readonly Place[];
  /** The rule's range keys that are not encoded. PD rejects them unless its `key-type` is raw. */
  readonly bareKeys?: readonly PlacedWord[];
}

export interface WrittenGroup {
  readonly group: RuleGroup;
  readonly at: Place;
}

/**
 * The shape of a rule file. `rules` are added to PD's rules. A `bundle` replaces its group, and `bundles` replace all
 * groups. `groups` has only the settings of groups.
 */
export type RuleFileShape = 'rules' | 'bundle' | 'bundles' | 'groups';

export interface RuleFile {
  readonly path: string;
  /** True if the file comes from `--state`, so that it has all of PD's rules. */
  readonly isDump?: true;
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
  /** The names of the tables that the file attaches the policy to as a whole, without their databases. */
  readonly tables: readonly string[];
  /** The `SURVIVAL_PREFERENCES`, coarse to fine. They are the location labels of all the policy's rules. */
  readonly survivalPreferences: readonly PlacedWord[];

  /** The empty place after the policy's last option. */
  readonly end: Place;
}

/** An object that a policy can be attached to. `name` is as written, with or without its database. */
export interface PolicyTarget {
  readonly kind: 'TABLE' | 'DATABASE' | 'RANGE';
  readonly name: string;
  /** The parts of `name`, if one of them contains a dot. */
  readonly parts?: readonly string[];
  readonly partition?: string;
}

/** A `PLACEMENT POLICY = p` clause. `policy` is undefined for `DEFAULT`. */
export interface Attachment {
  readonly policy: PlacedWord | undefined;
  readonly target: PolicyTarget | undefined;
}

/** All placement rules and policies in the files beside a cluster. */
export interface Placement {
  readonly ruleFiles: readonly RuleFile[];
  readonly policies: readonly PlacementPolicy[];
  /** In the order of the files. */
  readonly attachments: readonly Attachment[];
  readonly words: readonly LabelWord[];
}

export type { RuleRole };
