/** Reports every error that PD would find in one rule. PD itself stops at the first. */

import type { Finding, Fix } from '../../../../base/findings/finding';
import { replacement } from '../../../../base/findings/finding';
import { nearest } from '../../../../base/findings/nearest';
import { message, type Template } from '../../../../base/messages/message';
import type { Place } from '../../../../base/text/tree/node';
import { constraintOperators, type Rule, ruleRoles } from '../../../../engines/placement/model/rule';
import type { RuleError, RuleErrorCode } from '../../../../engines/placement/rules/rule-error';
import { type RuleDraft, validateRule } from '../../../../engines/placement/rules/validate';
import { headOf } from './decode';
import { field } from './fields';
import { messages, ruleFinding, writeWord } from './messages';
import type { RawRule } from './raw-rule';

export interface CheckedRule {
  /** The rule as PD stores it. Undefined if PD rejects the rule, or if the rule deletes another. */
  readonly rule: Rule | undefined;
  readonly findings: readonly Finding[];
}

/** A context that accepts any rule. Checks of stores, max-replicas and key encoding need a cluster and run elsewhere. */
const anyCluster = { keyType: 'raw', maxReplicas: Number.MAX_SAFE_INTEGER, stores: [] };

export function checkRule(raw: RawRule): CheckedRule {
  const context = { ...anyCluster, ...(raw.bundle === undefined ? {} : { groupId: raw.bundle }) };
  const deletion = checkDeletion(raw);
  const findings: Finding[] = deletion === undefined ? [] : [deletion];
  let draft = draftOf(raw, deletion !== undefined);
  for (;;) {
    const result = validateRule(draft, context);
    if (result.ok) return { rule: findings.length === 0 ? result.value : undefined, findings };
    findings.push(errorFinding(result.error, raw));
    draft = without(draft, result.error, raw);
  }
}

/** Builds the rule to validate. Values of the wrong type are already reported, so valid values replace them. */
function draftOf(raw: RawRule, isDeletion: boolean): RuleDraft {
  const isMissing = (name: string) => field(raw.map, name)?.value === undefined;
  const text = (name: string, written: string | undefined, fallback: string) =>
    written ?? (isMissing(name) ? '' : fallback);
  const count = raw.count?.value ?? (isMissing('count') ? 0 : 1);
  return {
    // A bundle without a name is reported once for the bundle, and not for each rule.
    groupId: text('group_id', raw.groupId?.text, raw.bundle ?? 'pd') || (raw.bundle === '' ? 'pd' : ''),
    id: text('id', raw.id?.text, 'id'),
    index: raw.index,
    override: raw.override,
    startKey: raw.startKey?.text ?? '',
    endKey: raw.endKey?.text ?? '',
    role: text('role', raw.role?.text, 'voter'),
    isWitness: raw.isWitness,
    count: isDeletion ? 1 : count,
    labelConstraints: raw.constraints.map(({ map, key, op, values }) => ({
      key: key?.text ?? '',
      op: op?.text ?? (field(map, 'op')?.value === undefined ? '' : 'in'),
      values: values.map((value) => value.text),
    })),
    locationLabels: raw.locationLabels.map((label) => label.text),
    isolationLevel: raw.isolationLevel?.text ?? '',
  };
}

/**
 * Checks a count below 1 in a list for `pd-ctl`: 0 deletes the rule, and a negative count skips it. In a bundle, PD
 * rejects both.
 */
function checkDeletion({ count, bundle }: RawRule): Finding | undefined {
  if (count === undefined || count.value > 0 || bundle !== undefined) return undefined;
  if (count.value === 0) return ruleFinding(['deletes-rule', 'information'], count.at, messages.deletes);
  return ruleFinding(['bad-count', 'error'], count.at, messages.skipped, { args: { count: count.value } });
}

const codes: Readonly<Partial<Record<RuleErrorCode, string>>> = {
  hex: 'bad-range',
  'end-before-start': 'bad-range',
  'group-mismatch': 'group-mismatch',
  'group-empty': 'missing-id',
  'id-empty': 'missing-id',
  role: 'bad-role',
  count: 'bad-count',
  'many-leaders': 'bad-count',
  operator: 'bad-constraint',
  'witness-on-tiflash': 'witness-on-tiflash',
};

function errorFinding(error: RuleError, raw: RawRule): Finding {
  const at = placeOf(error, raw);
  const { template, args, fixes } = errorMessageOf(error, raw, at ?? raw.head);
  const code = codes[error.code] ?? 'bad-constraint';
  return ruleFinding([code, 'error'], at ?? raw.head, template, {
    args: { ...error.figures, key: error.field ?? '', ...args },
    fixes: fixes ?? [],
  });
}

interface ErrorMessage {
  readonly template: Template;
  readonly args?: Parameters<typeof message>[1];
  readonly fixes?: readonly Fix[];
}

function errorMessageOf({ code, figures }: RuleError, raw: RawRule, at: Place): ErrorMessage {
  switch (code) {
    case 'hex': {
      const isHex = /^[\da-f]*$/i.test(String(figures.key));
      return {
        template: messages.hex,
        args: { fault: message(isHex ? messages.oddLength : messages.notHex) },
      };
    }
    case 'end-before-start':
      return { template: messages.endBeforeStart };
    case 'group-mismatch': {
      const { groupId = '', wanted = '' } = figures;
      const fixes = [writeWord(at, String(wanted))];
      return { template: messages.groupMismatch, args: { own: groupId, bundle: wanted }, fixes };
    }
    case 'role':
      return raw.role === undefined
        ? { template: messages.noRole }
        : { template: messages.role, fixes: nearWord(raw.role.text, at, ruleRoles) };
    case 'count':
      return { template: raw.count === undefined ? messages.noCount : messages.count };
    case 'many-leaders': {
      const one = replacement(message(messages.writeCount), false, at, '1');
      return { template: messages.manyLeaders, args: { others: Number(figures.count) - 1 }, fixes: [one] };
    }
    case 'operator':
      return figures.op === ''
        ? { template: messages.noOperator }
        : { template: messages.operator, fixes: nearWord(String(figures.op), at, constraintOperators) };
    case 'witness-on-tiflash':
      return { template: messages.witnessOnTiFlash };
    default:
      return { template: messages.noId };
  }
}

/** Returns the place of the field that an error names, or undefined if the field is missing. */
function placeOf({ code, field: path = '' }: RuleError, raw: RawRule): Place | undefined {
  if (code === 'witness-on-tiflash') return field(raw.map, 'is_witness')?.value;
  const [, index] = /^label_constraints\.(\d+)/.exec(path) ?? [];
  if (index !== undefined) {
    const constraint = raw.constraints[Number(index)];
    return constraint?.op ?? (constraint === undefined ? undefined : headOf(constraint.map));
  }
  return field(raw.map, path)?.value;
}

/** Returns the draft with the rejected field corrected, so that the next validation finds the next error. */
function without(draft: RuleDraft, { code, field: path = '' }: RuleError, raw: RawRule): RuleDraft {
  switch (code) {
    case 'hex':
      return { ...draft, ...(path === 'start_key' ? { startKey: '' } : { endKey: '' }) };
    case 'end-before-start':
      return { ...draft, endKey: '' };
    case 'group-mismatch':
    case 'group-empty':
      return { ...draft, groupId: raw.bundle || 'pd' };
    case 'id-empty':
      return { ...draft, id: 'id' };
    case 'role':
      return { ...draft, role: 'voter' };
    case 'count':
    case 'many-leaders':
      return { ...draft, count: 1 };
    case 'witness-on-tiflash':
      return { ...draft, isWitness: false };
    default: {
      const at = Number(/^label_constraints\.(\d+)/.exec(path)?.[1]);
      const rest = draft.labelConstraints.map((constraint, index) =>
        index === at ? { ...constraint, op: 'in' } : constraint,
      );
      return { ...draft, labelConstraints: rest };
    }
  }
}

function nearWord(text: string, at: Place, known: readonly string[]): Fix[] {
  const near = nearest(text, known);
  return near === undefined ? [] : [writeWord(at, near)];
}
