/** Defines the errors with which PD refuses placement rules. */

/** PD's own name of the error, as in `[PD:placement:ErrRuleContent]`. */
export type PdErrorName = 'ErrRuleContent' | 'ErrBuildRuleList' | 'ErrHexDecodingString' | 'ErrRegexp';

export type RuleErrorCode =
  | 'hex'
  | 'end-before-start'
  | 'key-not-encoded'
  | 'group-mismatch'
  | 'group-empty'
  | 'id-empty'
  | 'role'
  | 'count'
  | 'many-leaders'
  | 'many-witnesses'
  | 'operator'
  | 'witness-on-tiflash'
  | 'matches-no-store'
  | 'no-rule-left'
  | 'range-without-rule'
  | 'range-many-leaders'
  | 'range-without-voter'
  | 'pattern';

export interface RuleError {
  readonly code: RuleErrorCode;
  readonly pd: PdErrorName;
  /** The rule that the error refers to, if any. */
  readonly rule?: { readonly groupId: string; readonly id: string };
  /** The path of the invalid field in PD's JSON form of the rule, such as `count` or `label_constraints.0.op`. */
  readonly field?: string;
  /** The values that the error's message shows, such as the invalid key. */
  readonly figures: Readonly<Record<string, string | number>>;
}

export type RuleResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: RuleError };
