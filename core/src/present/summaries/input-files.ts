import { type Format, tr } from '../../base/messages/message';
import type { InputFileResult } from '../../model/results/results';
import type { Section } from '../summary';

const title = tr('Files');

const uses = {
  used: tr('{path} is used.'),
  other: tr('{path} is skipped: it is of another kind, or about another cluster.'),
};

/** Returns the folded section that says what became of each file. A reason names its file itself. */
export function inputFilesSection(files: readonly InputFileResult[], format: Format): Section {
  return {
    id: 'files',
    title: format(title),
    items: files.map(
      ({ path, use, reason }) => reason ?? format(use === 'used' ? uses.used : uses.other, { path }),
    ),
  };
}
