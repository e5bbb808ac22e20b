/** The form that asks what the first TiFlash nodes are to hold. */

import { message, tr } from '../../base/messages/message';
import { parseQuantity } from '../../base/units/parse-quantity';
import type { Proposal } from '../../workspace/proposal/proposal';
import { tiflashWords } from '../plan/tiflash-data';
import { tiflashQuestions } from '../reshape/tiflash/first-nodes';
import { type EditField, type EditForm, plain, type Typed, typedPairs } from './edit-form';

const messages = {
  title: tr('Add TiFlash'),
  question: tr('What is it to hold?'),
  total: tr('All data of the cluster'),
  hint: tr('Count one replica, before compression. The number and the disks of the nodes follow from that.'),
  figure: tr('Type one figure, such as {example}.'),
  propose: tr('Propose'),
};

export function tiflashForm(proposal: Proposal): EditForm {
  const amount = (example: string) => ({
    placeholder: plain(example),
    width: 12,
    problemOf: (text: string) =>
      parseQuantity(text, 'bytes').ok ? undefined : message(messages.figure, { example }),
  });
  const kinds = {
    data: { label: message(tiflashWords.data), ...amount('500 GB') },
    total: { label: message(messages.total), ...amount('2 TB') },
    tables: {
      label: message(tiflashWords.tables),
      placeholder: message(tiflashWords.names),
      width: 30,
      problemOf: (text: string) => (text.includes('=') ? message(tiflashWords.names) : undefined),
    },
  };
  const ids = tiflashQuestions(proposal);
  const stepsOf = (typed: Typed) => [
    { field: ids[0], edit: ['tiflash', ...typedPairs(typed, ids)].join(' ') },
  ];
  return {
    title: message(messages.title),
    question: message(messages.question),
    fields: ids.map((id): EditField => ({ id, value: '', isRequired: true, ...kinds[id] })),
    submits: [{ id: 'set', label: message(messages.propose), stepsOf }],
    hint: ids.includes('data') ? message(messages.hint) : undefined,
  };
}
