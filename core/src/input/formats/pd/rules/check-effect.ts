/** Reports the parts of a placement rule that PD accepts but that do not have the intended effect. */
import type { Finding, Severity } from '../../../../base/findings/finding';
import { nearest } from '../../../../base/findings/nearest';
import { message } from '../../../../base/messages/message';
import { asSequence } from '../../../../base/text/tree/walk';
import { headOf } from './decode';
import { findRuleField } from './fields';
import { locationLabelsFix, messages, replaceWithWordFix, ruleFinding } from './messages';
import type { RawConstraint, RawRule } from './raw-rule';

export function checkEffect(raw: RawRule): Finding[] {
  return [...raw.constraints.flatMap(checkConstraint), ...checkIsolation(raw)];
}

/**
 * Reports a label constraint without a key, and a constraint whose values do not suit its `op`, such as `in` without
 * values. PD validates only the `op`.
 */
function checkConstraint({ map, key, op, values, valuesAt }: RawConstraint): Finding[] {
  const codeAndSeverity: readonly [string, Severity] = ['bad-constraint', 'error'];
  // `key` is also undefined for a value of the wrong type, which is reported elsewhere.
  const isKeyless = key === undefined ? findRuleField(map, 'key')?.value === undefined : key.text === '';
  const keyFindings = isKeyless ? [ruleFinding(codeAndSeverity, key ?? headOf(map), messages.noKey)] : [];
  if (op === undefined) return keyFindings;
  const args = { op: op.text };
  // Only a missing or empty list counts as empty. A value of the wrong type is reported elsewhere.
  const isEmpty =
    valuesAt === undefined || asSequence(findRuleField(map, 'values')?.value)?.items.length === 0;
  if ((op.text === 'in' || op.text === 'notIn') && isEmpty) {
    const effect = message(op.text === 'in' ? messages.matchesNone : messages.matchesAll);
    const betterOp = op.text === 'in' ? 'exists' : 'notExists';
    return [
      ...keyFindings,
      ruleFinding(codeAndSeverity, valuesAt ?? op, messages.noValues, {
        args: { ...args, effect, instead: betterOp },
      }),
    ];
  }
  const [firstValue] = values;
  if ((op.text !== 'exists' && op.text !== 'notExists') || firstValue === undefined) return keyFindings;
  return [
    ...keyFindings,
    ruleFinding(['useless-values', 'warning'], firstValue, messages.uselessValues, { args }),
  ];
}

/** Reports an `isolation_level` that is not among the rule's `location_labels`. */
function checkIsolation({ map, isolationLevel, locationLabels }: RawRule): Finding[] {
  if (isolationLevel === undefined || isolationLevel.text === '') return [];
  const level = isolationLevel.text;
  const labels = locationLabels.map(({ text }) => text);
  if (labels.includes(level)) return [];
  const [firstLabel] = labels;
  const codeAndSeverity = ['isolation-level', 'warning'] as const;
  if (firstLabel === undefined) {
    const args = { labels: JSON.stringify(level) };
    return [
      ruleFinding(codeAndSeverity, isolationLevel, messages.isolationAlone, {
        args,
        fixes: locationLabelsFix(map, [level]),
      }),
    ];
  }
  const suggestion = nearest(level, labels);
  const fixes = (suggestion === undefined ? labels : [suggestion]).map((label) =>
    replaceWithWordFix(isolationLevel, label),
  );
  const args = { level, labels: labels.join(', '), first: firstLabel };
  return [ruleFinding(codeAndSeverity, isolationLevel, messages.isolation, { args, fixes })];
}
