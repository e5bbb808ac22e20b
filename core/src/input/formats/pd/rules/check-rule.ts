/**
 * Reports every error that PD would find in one placement rule. PD's validation stops at the first error, so this file
 * corrects a draft of the rule after each error and validates it again.
 */

import type { Finding, Fix } from '../../../../base/findings/finding';
import { replacement } from '../../../../base/findings/finding';
import { nearest } from '../../../../base/findings/nearest';
import { message, type Template } from '../../../../base/messages/message';
import type { Place } from '../../../../base/text/tree/node';
import { constraintOperators, type PdRule, ruleRoles } from '../../../../engines/placement/model/rule';
import type { RuleError, RuleErrorCode } from '../../../../engines/placement/rules/rule-error';
import { type RuleDraft, validateRule } from '../../../../engines/placement/rules/validate';
import { headOf } from './decode';
import { findRuleField } from './fields';
import { messages, replaceWithWordFix, ruleFinding } from './messages';
import type { RawRule } from './raw-rule';

export interface CheckedRule {
  /** The rule as PD stores it. Undefined if PD rejects the rule, or if its count of 0 asks to delete it. */
  readonly rule: PdRule | undefined;
  readonly findings: readonly Finding[];
}

/**
 * A cluster that accepts any rule. The checks of stores, max-replicas and key encoding need a real cluster and run
 * elsewhere.
 */
const anyCluster = { keyType: 'raw', maxReplicas: Number.MAX_SAFE_INTEGER, stores: [] };

export function checkRule(raw: RawRule): CheckedRule {
  // If the rule is part of a bundle (a rule group with its rules), `raw.bundle` is that group's id.
  const context = { ...anyCluster, ...(raw.bundle === undefined ? {} : { groupId: raw.bundle }) };
  const deletion = checkDeletion(raw);
  const findings: Finding[] = deletion === undefined ? [] : [deletion];
  let draft = draftOf(raw, deletion !== undefined);
  for (;;) {
    const result = validateRule(draft, context);
    if (result.ok) return { rule: findings.length === 0 ? result.value : undefined, findings };
    findings.push(errorFinding(result.error, raw));
    draft = withErrorCorrected(draft, result.error, raw);
  }
}

/** Builds the rule to validate. Values of the wrong type are reported elsewhere, so valid stand-ins replace them. */
function draftOf(raw: RawRule, isDeletion: boolean): RuleDraft {
  const isMissing = (name: string) => findRuleField(raw.map, name)?.value === undefined;
  const textOrStandIn = (name: string, statedText: string | undefined, standIn: string) =>
    statedText ?? (isMissing(name) ? '' : standIn);
  const count = raw.count?.value ?? (isMissing('count') ? 0 : 1);
  return {
    // A bundle with an empty id gets one finding of its own. The stand-in `pd` keeps each of its rules from repeating
    // that finding.
    groupId:
      textOrStandIn('group_id', raw.groupId?.text, raw.bundle ?? 'pd') || (raw.bundle === '' ? 'pd' : ''),
    id: textOrStandIn('id', raw.id?.text, 'id'),
    index: raw.index,
    override: raw.override,
    startKey: raw.startKey?.text ?? '',
    endKey: raw.endKey?.text ?? '',
    role: textOrStandIn('role', raw.role?.text, 'voter'),
    isWitness: raw.isWitness,
    count: isDeletion ? 1 : count,
    labelConstraints: raw.constraints.map(({ map, key, op, values }) => ({
      key: key?.text ?? '',
      op: op?.text ?? (findRuleField(map, 'op')?.value === undefined ? '' : 'in'),
      values: values.map((value) => value.text),
    })),
    locationLabels: raw.locationLabels.map((label) => label.text),
    isolationLevel: raw.isolationLevel?.text ?? '',
  };
}

/**
 * Reports a count below 1 in a rule outside a bundle. `pd-ctl` deletes the rule for 0, and skips it for a negative
 * count. In a bundle, PD's validation rejects both counts.
 */
function checkDeletion({ count, bundle }: RawRule): Finding | undefined {
  if (count === undefined || count.value > 0 || bundle !== undefined) return undefined;
  if (count.value === 0) return ruleFinding(['deletes-rule', 'information'], count.at, messages.deletes);
  return ruleFinding(['bad-count', 'error'], count.at, messages.skipped, { args: { count: count.value } });
}

/** The code of the finding for each error of PD's validation. */
const findingCodeByError: Readonly<Partial<Record<RuleErrorCode, string>>> = {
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
  const code = findingCodeByError[error.code] ?? 'bad-constraint';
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

/** Returns the message and the fixes for an error. `figures` holds the values that the error is about. */
function errorMessageOf({ code, figures }: RuleError, raw: RawRule, at: Place): ErrorMessage {
  switch (code) {
    case 'hex': {
      const hasOnlyHexDigits = /^[\da-f]*$/i.test(String(figures.key));
      return {
        template: messages.hex,
        args: { fault: message(hasOnlyHexDigits ? messages.oddLength : messages.notHex) },
      };
    }
    case 'end-before-start':
      return { template: messages.endBeforeStart };
    case 'group-mismatch': {
      const { groupId = '', wanted: bundleGroupId = '' } = figures;
      const fixes = [replaceWithWordFix(at, String(bundleGroupId))];
      return { template: messages.groupMismatch, args: { own: groupId, bundle: bundleGroupId }, fixes };
    }
    case 'role':
      return raw.role === undefined
        ? { template: messages.noRole }
        : { template: messages.role, fixes: spellingFixes(raw.role.text, at, ruleRoles) };
    case 'count':
      return { template: raw.count === undefined ? messages.noCount : messages.count };
    case 'many-leaders': {
      const setCountToOne = replacement(message(messages.writeCount), false, at, '1');
      return {
        template: messages.manyLeaders,
        args: { others: Number(figures.count) - 1 },
        fixes: [setCountToOne],
      };
    }
    case 'operator':
      return figures.op === ''
        ? { template: messages.noOperator }
        : { template: messages.operator, fixes: spellingFixes(String(figures.op), at, constraintOperators) };
    case 'witness-on-tiflash':
      return { template: messages.witnessOnTiFlash };
    default:
      return { template: messages.noId };
  }
}

/** Returns the place of the field that an error names, or undefined if the field is missing. */
function placeOf({ code, field: path = '' }: RuleError, raw: RawRule): Place | undefined {
  if (code === 'witness-on-tiflash') return findRuleField(raw.map, 'is_witness')?.value;
  const [, index] = /^label_constraints\.(\d+)/.exec(path) ?? [];
  if (index !== undefined) {
    const constraint = raw.constraints[Number(index)];
    return constraint?.op ?? (constraint === undefined ? undefined : headOf(constraint.map));
  }
  return findRuleField(raw.map, path)?.value;
}

/** Returns the draft with the rejected field corrected, so that the next validation finds the next error. */
function withErrorCorrected(
  draft: RuleDraft,
  { code, field: path = '' }: RuleError,
  raw: RawRule,
): RuleDraft {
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
      // The remaining error is an invalid `op` in a label constraint.
      const faultyIndex = Number(/^label_constraints\.(\d+)/.exec(path)?.[1]);
      const correctedConstraints = draft.labelConstraints.map((constraint, index) =>
        index === faultyIndex ? { ...constraint, op: 'in' } : constraint,
      );
      return { ...draft, labelConstraints: correctedConstraints };
    }
  }
}

function spellingFixes(text: string, at: Place, validWords: readonly string[]): Fix[] {
  const suggestion = nearest(text, validWords);
  return suggestion === undefined ? [] : [replaceWithWordFix(at, suggestion)];
}
