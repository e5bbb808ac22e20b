/** Shows what the answer to a lens's question would change, while the user types it. */

import type { Language } from '../../base/messages/message';
import type { FileChange } from '../../base/text/edit/checked-edits';
import { type Proposal, withChanges } from '../../workspace/proposal/proposal';
import { isFailedOrWarning } from './figure';
import { sizeLenses } from './size';

/**
 * Returns the titles that the lenses which ask for `key` would have after a change of the plan, with the problems of
 * their rows. Empty if no lens asks for that key.
 */
export function answerEffect(today: Proposal, change: FileChange, key: string, language: Language): string[] {
  const asking = sizeLenses(today.cluster, today.plan, language).flatMap(({ section: { role }, figures }) =>
    figures.flatMap(({ asks, about }) => (asks === key ? { role, about } : [])),
  );
  const changed = asking.length === 0 ? undefined : withChanges(today, [change]);
  if (!changed?.ok) return [];
  const titles = sizeLenses(changed.result.cluster, changed.result.plan, language).flatMap(
    ({ section, figures }) =>
      figures
        .filter((figure) =>
          asking.some(
            ({ role, about }) =>
              role === section.role &&
              (about === figure.about ||
                (about === 'data' && figure.about === 'fill') ||
                isFailedOrWarning(figure)),
          ),
        )
        .flatMap((figure) => figure.titles.slice(0, 1)),
  );
  return [...new Set(titles)];
}
