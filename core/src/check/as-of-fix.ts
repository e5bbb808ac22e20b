/** Gives the error “events need `asOf`” its fix. The reader of a plan file cannot, because it does not know the date. */

import type { Finding } from '../base/findings/finding';
import { message, tr } from '../base/messages/message';
import { lineBreakOf, setPath } from '../base/text/edit/edit';
import { find } from '../base/text/tree/walk';
import type { Day } from '../base/units/day';
import { eventMessages } from '../input/formats/plan/events';
import type { AnalysedFile } from '../workspace/workspace';

const title = tr('Add `asOf: {today}`, because the figures are today’s');

/** Returns the findings from reading a file. The fix is safe, because figures without `asOf` count as today's already. */
export function withAsOfFix({ parsed, read }: AnalysedFile, today: Day | undefined): readonly Finding[] {
  const root = read.plan?.root;
  const first = root?.pairs[0]?.key;
  if (root === undefined || first === undefined || today === undefined) return read.findings;
  return read.findings.map((finding) => {
    if (finding.message.template !== eventMessages.noAsOf) return finding;
    const startsLine =
      !root.flow && !find(root, 'asOf') && /^$|\n/.test(first.block.text[first.from - 1] ?? '');
    const edits = startsLine
      ? [
          {
            at: { block: first.block, from: first.from, to: first.from },
            newText: `asOf: ${today}${lineBreakOf(parsed.text)}`,
          },
        ]
      : setPath(root, ['asOf'], today);
    return { ...finding, fixes: [{ title: message(title, { today }), safe: true, edits }] };
  });
}
