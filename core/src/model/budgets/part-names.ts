/** Names the parts of the budgets for display. */

import { composed, isEnglish, type Template, tr, trAs, translate } from '../../base/messages/message';
import type { BudgetPart } from '../results/budget';

/** The names of the parts, in display order. */
export const partNames: Readonly<Record<BudgetPart['name'], Template>> = {
  'block-cache': tr('block cache'),
  memtables: tr('memtables'),
  raft: tr('Raft'),
  caches: tr('other caches'),
  queries: tr('queries'),
  connections: tr('connections'),
  regions: trAs('part of memory', 'Regions'),
  measured: tr('other measured use'),
  system: tr('system'),
  data: tr('data'),
  'old-versions': tr('old versions'),
  'raft-log': tr('Raft log'),
  placeholder: tr('placeholder file'),
  cache: tr('cache'),
  temporary: tr('temporary files'),
  metrics: tr('metrics'),
  other: tr('other files'),
  repair: tr('repair'),
  reserve: tr('reserve'),
};

/** Returns the name of a part, capitalised as a title. */
export function partTitle(name: BudgetPart['name']): Template {
  return composed((language) => {
    const text = translate(partNames[name], language);
    return isEnglish(language) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
  });
}
