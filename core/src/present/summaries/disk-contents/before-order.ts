/** Puts what fills TiKV's disks before the order in the summary of `size`. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import type { SizeResult } from '../../../model/results/size-result';
import type { Summary } from '../../summary';
import { diskContentsTable, diskContentsText } from './account';

const messages = {
  options: tr('If the other files must stay'),
  someOptions: tr('the options'),
};

type Parts = Omit<Summary, 'outcome'>;

/**
 * Returns the parts of the summary with the account below the headline. If only other files make the disks short, their
 * table and the step that finds them take the place of the remedies, which are folded.
 */
export function withDiskContents(parts: Parts, result: SizeResult, language: Language): Parts {
  const { diskContents: contents, outcome, repairPrice } = result;
  if (contents === undefined) return parts;
  const format = formatIn(language);
  const text = diskContentsText(contents, [outcome.headline], language);
  const [look] = contents.otherFiles === 'large' ? contents.next : [];
  const table = diskContentsTable(contents, language);
  const order = outcome.conditions.find(({ what }) => what === outcome.decidedBy)?.reason;
  if (!look || !table || !order || !contents.withoutOtherFiles?.isEnoughToday || order === outcome.headline)
    return { ...parts, lead: text, next: [...(look ? [look] : []), ...parts.next] };
  const { choices, table: roles, reasons = [], comparison: _, orders: __, ...rest } = parts;
  const options = choices?.options.map(({ title, facts, note }) => ({
    text: [title, ...facts].join(' · '),
    items: note ? [note] : [],
  }));
  return {
    ...rest,
    lead: text,
    table,
    ...(roles && { comparison: roles }),
    figures: [],
    notes: parts.notes.filter(({ text }) => text !== repairPrice),
    next: [look, { title: order + punctuation(language).stop, commands: [] }],
    sections: [
      {
        id: 'remedies',
        title: format(messages.options),
        contents: format(messages.someOptions),
        items: [...(options ?? []), ...(repairPrice ? [repairPrice] : [])],
      },
      ...reasons,
      ...parts.sections,
    ],
  };
}
