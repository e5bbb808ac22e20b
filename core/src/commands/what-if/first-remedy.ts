/** Makes the headline of `size` agree with the first remedy, if that is not the order of nodes. */

import { orderHeadlines } from '../../answers/size/verdict/order-headline';
import { type Language, message, render, type Template, tr } from '../../base/messages/message';
import { headlineOf } from '../../model/results/outcome';
import type { Remedy } from '../../model/results/remedy';
import type { SizeResult } from '../../model/results/size-result';

/** Each of these continues a headline such as “Add 3 TiKV or …”. */
const words = {
  disk: tr('larger disks'),
  cpu: tr('more cores'),
  memory: tr('more memory'),
  machines: tr('larger machines'),
  setting: tr('change a setting'),
};

/** Returns the result with a headline such as “Add 3 TiKV or larger disks now”, if both are remedies. */
export function withFirstRemedyInHeadline(result: SizeResult, language: Language): SizeResult {
  const { outcome, remedies, needs, additions } = result;
  const [first] = remedies;
  if (!first || first.kind === 'nodes' || !remedies.some(({ kind }) => kind === 'nodes')) return result;
  const orders = needs.filter(({ short }) => short !== null);
  const headlineWith = (instead?: Template) =>
    render(
      headlineOf(outcome.status, ...orderHeadlines(orders, additions, instead && message(instead))).headline,
      language,
    );
  // Another headline, such as a question or a shortage of memory, stays.
  return outcome.headline === headlineWith()
    ? { ...result, outcome: { ...outcome, headline: headlineWith(wordsFor(first)) } }
    : result;
}

function wordsFor({ kind, changes }: Remedy): Template {
  if (kind === 'setting') return words.setting;
  const [resource, other] = (['disk', 'cpu', 'memory'] as const).filter((name) =>
    changes.some(({ key }) => key.startsWith('hardware.') && key.endsWith(`.${name}`)),
  );
  return resource === undefined || other !== undefined ? words.machines : words[resource];
}
