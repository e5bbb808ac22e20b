/**
 * Validates a placement rule with PD's checks, in PD's order. Source: pkg/schedule/placement/rule_manager.go,
 * adjustRule.
 */
import { decodeKey } from '../encoded-key';
import { matchesConstraints } from '../label-constraint';
import type { Key } from '../model/key';
import {
  constraintOperators,
  type LabelConstraint,
  type PdRule,
  type RuleRole,
  ruleRoles,
} from '../model/rule';
import type { Store } from '../model/store';
import type { RuleError, RuleErrorCode, RuleResult } from './rule-error';

/** A rule before validation. Its role, the `op` of its constraints, and its start and end keys may be any text. */
export interface RuleDraft extends Omit<PdRule, 'role' | 'labelConstraints'> {
  readonly role: string;
  readonly labelConstraints: readonly ConstraintDraft[];
}

export interface ConstraintDraft {
  readonly key: string;
  readonly op: string;
  readonly values: readonly string[];
}

export interface RuleValidationContext {
  /** PD's `key-type`. With `table` or `txn`, the start and end keys must be in TiKV's memcomparable encoding. */
  readonly keyType: string;
  readonly maxReplicas: number;
  /** A rule must match one of these stores, unless the list is empty, as in a cluster that is starting. */
  readonly stores: readonly Store[];
  /** If the rule is submitted as part of a whole group, the id of that group. */
  readonly groupId?: string;
}

/** Returns the validated rule, or the first error that PD would report. */
export function validateRule(draft: RuleDraft, context: RuleValidationContext): RuleResult<PdRule> {
  const checks = new RuleChecks(draft, context);
  const error = checks.firstError();
  return error === undefined ? { ok: true, value: checks.validatedRule() } : { ok: false, error };
}

type RuleValidator = () => RuleError | undefined;

class RuleChecks {
  private readonly groupId: string;
  private readonly startKey: Key;
  private readonly endKey: Key;

  constructor(
    private readonly draft: RuleDraft,
    private readonly context: RuleValidationContext,
  ) {
    this.groupId = draft.groupId === '' ? (context.groupId ?? '') : draft.groupId;
    this.startKey = draft.startKey.toLowerCase();
    this.endKey = draft.endKey.toLowerCase();
  }

  firstError(): RuleError | undefined {
    const checks: readonly RuleValidator[] = [
      () => this.checkHex('start_key', this.startKey),
      () => this.checkHex('end_key', this.endKey),
      () => this.checkRange(),
      () => this.checkEncoding('start_key', this.startKey),
      () => this.checkEncoding('end_key', this.endKey),
      () => this.checkIds(),
      () => this.checkRoleAndCount(),
      () => this.checkConstraints(),
      () => this.checkMatchesAnyStore(),
    ];
    for (const check of checks) {
      const error = check();
      if (error !== undefined) return error;
    }
    return undefined;
  }

  /** Returns the rule as PD stores it. Call it only after `firstError` found no error. */
  validatedRule(): PdRule {
    const { draft, groupId, startKey, endKey } = this;
    return {
      ...draft,
      groupId,
      startKey,
      endKey,
      role: roleOf(draft.role) ?? 'voter',
      labelConstraints: this.knownConstraints(),
    };
  }

  /** Returns an error for a field of this rule. `figures` are the values that its message shows. */
  private refuse(code: RuleErrorCode, field: string, figures: RuleError['figures'] = {}): RuleError {
    const pdErrorName = code === 'hex' ? 'ErrHexDecodingString' : 'ErrRuleContent';
    return { code, pd: pdErrorName, rule: { groupId: this.groupId, id: this.draft.id }, field, figures };
  }

  private checkHex(field: string, key: Key): RuleError | undefined {
    return /^([0-9a-f]{2})*$/.test(key) ? undefined : this.refuse('hex', field, { key });
  }

  private checkRange(): RuleError | undefined {
    const { startKey, endKey } = this;
    if (endKey === '' || endKey > startKey) return undefined;
    return this.refuse('end-before-start', 'end_key', { startKey, endKey });
  }

  private checkEncoding(field: string, key: Key): RuleError | undefined {
    const { keyType } = this.context;
    if ((keyType !== 'table' && keyType !== 'txn') || key === '') return undefined;
    const decoded = decodeKey(key);
    return 'bytes' in decoded
      ? undefined
      : this.refuse('key-not-encoded', field, { key, keyType, flaw: decoded.flaw });
  }

  private checkIds(): RuleError | undefined {
    const { groupId, context, draft } = this;
    const requiredGroupId = context.groupId ?? '';
    if (requiredGroupId !== '' && groupId !== requiredGroupId) {
      return this.refuse('group-mismatch', 'group_id', { groupId, wanted: requiredGroupId });
    }
    if (groupId === '') return this.refuse('group-empty', 'group_id');
    return draft.id === '' ? this.refuse('id-empty', 'id') : undefined;
  }

  private checkRoleAndCount(): RuleError | undefined {
    const { role, count, isWitness } = this.draft;
    const { maxReplicas } = this.context;
    if (roleOf(role) === undefined) return this.refuse('role', 'role', { role });
    if (count <= 0) return this.refuse('count', 'count', { count });
    if (role === 'leader' && count > 1) return this.refuse('many-leaders', 'count', { count });
    const maxWitnesses = Math.trunc(maxReplicas / 2);
    if (isWitness && count > maxWitnesses)
      return this.refuse('many-witnesses', 'count', { count, most: maxWitnesses });
    return undefined;
  }

  private checkConstraints(): RuleError | undefined {
    for (const [index, { key, op, values }] of this.draft.labelConstraints.entries()) {
      const field = `label_constraints.${index}`;
      if (!isConstraintOperator(op)) return this.refuse('operator', `${field}.op`, { op });
      const isTiflash = key === 'engine' && values.includes('tiflash');
      if (this.draft.isWitness && isTiflash) return this.refuse('witness-on-tiflash', field);
    }
    return undefined;
  }

  private checkMatchesAnyStore(): RuleError | undefined {
    const { stores } = this.context;
    const constraints = this.knownConstraints();
    if (stores.length === 0 || stores.some((store) => matchesConstraints(store, constraints))) {
      return undefined;
    }
    return this.refuse('matches-no-store', 'label_constraints', { stores: stores.length });
  }

  private knownConstraints(): readonly LabelConstraint[] {
    return this.draft.labelConstraints.flatMap(({ key, op, values }) =>
      isConstraintOperator(op) ? [{ key, op, values }] : [],
    );
  }
}

function roleOf(text: string): RuleRole | undefined {
  return ruleRoles.find((role) => role === text);
}

function isConstraintOperator(text: string): text is LabelConstraint['op'] {
  return constraintOperators.some((op) => op === text);
}
