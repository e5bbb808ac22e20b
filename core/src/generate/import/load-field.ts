/** Defines the form's field into which the user pastes two outputs of `SHOW GLOBAL STATUS`. */

import { statusAdvice, statusCommand, statusFile } from '../../answers/actions/measuring/status-command';
import { filled, type Language, message, tr, verbatim } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { refused } from '../../base/result';
import type { Plan } from '../../input/formats/plan/plan';
import { readPasted } from '../../input/import/read';
import type { FieldDefinition } from '../plan/field';
import { acceptWithEntries } from '../plan/question';
import { importFiles } from './import';

const messages = {
  title: tr('Measure it on MySQL…'),
  steps: tr('{advice} Then paste the text of {file} here.'),
  noStatus: tr('This is not the output of SHOW GLOBAL STATUS.'),
  onlyLoad: tr('Only the load is taken from this text. Import from Clipboard also reads tables.'),
};

export const loadFieldId = 'status';

/**
 * Returns the field, and the `values` that the `pasted` text gives, by their keys in the plan. The field writes those
 * that the form does not ask for. The others are answers to the form's own fields, where the user may change them.
 */
export function loadField(
  plan: Plan,
  pasted: string,
  language: Language,
): { readonly field: FieldDefinition; readonly values: Readonly<Record<string, string>> } {
  const emptyField: FieldDefinition = {
    id: loadFieldId,
    kind: 'paste',
    title: messages.title,
    hint: filled(messages.steps, { advice: message(statusAdvice), file: statusFile }),
    commands: [statusCommand],
    example: 'SHOW GLOBAL STATUS',
    choices: [],
    suggested: '',
    entries: () => acceptWithEntries(),
  };
  if (pasted.trim() === '') return { field: emptyField, values: {} };
  const imported =
    readPasted(pasted) === undefined
      ? refused(messages.noStatus)
      : importFiles([{ path: statusFile, text: pasted }], { language });
  if (!imported.ok || imported.result.result.load === undefined)
    return {
      field: { ...emptyField, entries: () => (imported.ok ? refused(messages.noStatus) : imported) },
      values: {},
    };
  const { measured, notes = [], warnings, nodes, tables } = imported.result.result;
  // A plan's mix of statements says more than a share of reads.
  const unasked = measured.filter(
    ({ key }) => key === 'workload.connections' || (key === 'workload.reads' && !plan.workload.statements),
  );
  const { template, args } = paragraph([
    ...(nodes.length + tables.length > 0 ? [message(messages.onlyLoad)] : []),
    ...[...warnings, ...notes].map((text) => message(verbatim(text))),
  ]);
  return {
    field: {
      ...emptyField,
      hint: filled(template, args),
      entries: () =>
        acceptWithEntries(...unasked.map(({ key, value }) => ({ path: key.split('.'), yaml: value }))),
    },
    values: Object.fromEntries(measured.map(({ key, value }) => [key, value])),
  };
}
