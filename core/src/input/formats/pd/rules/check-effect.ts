/** Reports the parts of a rule that PD accepts but that do not have the intended effect. */
import type { Finding, Severity } from '../../../../base/findings/finding';
import { nearest } from '../../../../base/findings/nearest';
import { message } from '../../../../base/messages/message';
import { asSequence } from '../../../../base/text/tree/walk';
import { headOf } from './decode';
import { field } from './fields';
import { messages, ruleFinding, writeWord } from './messages';
import type { RawConstraint, RawRule } from './raw-rule';

export function checkEffect(raw: RawRule): Finding[] {
  return [...raw.constraints.flatMap(checkConstraint), ...checkIsolation(raw)];
}

/** Reports a constraint that matches no store or every store. PD validates only the operator. */
function checkConstraint({ map, key, op, values, valuesAt }: RawConstraint): Finding[] {
  const code: readonly [string, Severity] = ['bad-constraint', 'error'];
  const isKeyless = key === undefined ? field(map, 'key')?.value === undefined : key.text === '';
  const keyless = isKeyless ? [ruleFinding(code, key ?? headOf(map), messages.noKey)] : [];
  if (op === undefined) return keyless;
  const args = { op: op.text };
  // Values of the wrong type have already been reported.
  const isEmpty = valuesAt === undefined || asSequence(field(map, 'values')?.value)?.items.length === 0;
  if ((op.text === 'in' || op.text === 'notIn') && isEmpty) {
    const effect = message(op.text === 'in' ? messages.matchesNone : messages.matchesAll);
    const instead = op.text === 'in' ? 'exists' : 'notExists';
    return [
      ...keyless,
      ruleFinding(code, valuesAt ?? op, messages.noValues, { args: { ...args, effect, instead } }),
    ];
  }
  const [first] = values;
  if ((op.text !== 'exists' && op.text !== 'notExists') || first === undefined) return keyless;
  return [...keyless, ruleFinding(['useless-values', 'warning'], first, messages.uselessValues, { args })];
}

function checkIsolation({ isolationLevel, locationLabels }: RawRule): Finding[] {
  if (isolationLevel === undefined || isolationLevel.text === '') return [];
  const level = isolationLevel.text;
  const labels = locationLabels.map(({ text }) => text);
  if (labels.includes(level)) return [];
  const [first] = labels;
  const code = ['isolation-level', 'warning'] as const;
  if (first === undefined) {
    const args = { labels: JSON.stringify(level) };
    return [ruleFinding(code, isolationLevel, messages.isolationAlone, { args })];
  }
  const near = nearest(level, labels);
  const fixes = near === undefined ? [] : [writeWord(isolationLevel, near)];
  const args = { level, labels: labels.join(', '), first };
  return [ruleFinding(code, isolationLevel, messages.isolation, { args, fixes })];
}
