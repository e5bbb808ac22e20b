/** Makes the headline of `size` agree with the first remedy, if that is not the order of nodes. */

import { isShortage } from '../../answers/size/outcome';
import { orderHeadlines } from '../../answers/size/verdict/order-headline';
import { withFields } from '../../base/collections/lazy-fields';
import {
  type Language,
  type Message,
  message,
  render,
  type Template,
  tr,
  verbatim,
} from '../../base/messages/message';
import { headlineOf } from '../../model/results/outcome';
import type { Remedy, RemedyKind } from '../../model/results/remedy';
import { dueText } from '../../model/results/size/dates';
import type { QuickSizeResult, SizeResult } from '../../model/results/size-result';

/** Each of these continues a headline such as “Add 3 TiKV or …”. */
const words = {
  disk: tr('larger disks'),
  cpu: tr('more cores'),
  memory: tr('more memory'),
  speed: tr('faster disks'),
  machines: tr('larger machines'),
  setting: tr('change a setting'),
};

const needsLarger = tr('Needs {what}');
const needsLargerAndMore = { ...tr('Needs {what} and more nodes'), short: tr('More and larger nodes') };

const due = tr('{order} {due}');
const starting = tr('{order}, starting {due}');

/** Nobody multiplies the nodes by more than this if larger ones do as well. */
const maxGrowthFactor = 3;

/** Returns true if the headline orders more than three times the present nodes, or says that no count is enough. */
export function isOrderOutOfProportion({ outcome, needs }: QuickSizeResult): boolean {
  if (outcome.decidedBy !== 'nodes' || !isShortage(outcome.status) || outcome.guess) return false;
  return (
    outcome.hasNoCount === true ||
    needs.some(({ present, count }) => present > 0 && count.mid > maxGrowthFactor * present)
  );
}

/** Returns the result with the remedy `machines` as its headline, if there is one. */
export function withMachinesInHeadline<Size extends QuickSizeResult>(
  result: Size,
  remedies: readonly Remedy[],
  language: Language,
): Size {
  const remedy = remedies.find(({ kind }) => kind === 'machines');
  if (remedy === undefined) return result;
  const { outcome } = result;
  const addsNodes = remedy.changes.some(({ key }) => result.needs.some(({ component }) => component === key));
  const summary = message(addsNodes ? needsLargerAndMore : needsLarger, { what: message(wordsFor(remedy)) });
  const title = message(verbatim(remedy.title));
  const days = Math.min(...result.needs.flatMap((need) => need.short?.daysToOrder ?? []));
  const dated = (order: Message) =>
    Number.isFinite(days)
      ? message(addsNodes ? starting : due, { order, due: dueText(days, result.today) })
      : order;
  const { headline, short = summary } = headlineOf(outcome.status, dated(title), dated(summary), summary);
  return withFields(result, {
    outcome: { ...outcome, headline: render(headline, language), short: render(short, language) },
  });
}

/** Returns the kind of the remedy that the headline names first, or undefined if it names none. */
export function leadingRemedyOf(
  result: QuickSizeResult,
  remedies: readonly Remedy[],
): RemedyKind | undefined {
  const has = (kind: RemedyKind) => remedies.some((remedy) => remedy.kind === kind);
  if (isOrderOutOfProportion(result) && has('machines')) return 'machines';
  return result.outcome.decidedBy === 'nodes' && has('nodes') ? 'nodes' : undefined;
}

/** Returns the result with a headline such as “Add 3 TiKV or larger disks now”, if both are remedies. */
export function withFirstRemedyInHeadline(sized: SizeResult, language: Language): SizeResult {
  const { outcome, remedies, needs, additions } = sized;
  const leadingRemedy = leadingRemedyOf(sized, remedies);
  if (leadingRemedy === undefined) return sized;
  const result = withFields(sized, { leadingRemedy });
  if (leadingRemedy === 'machines') return withMachinesInHeadline(result, remedies, language);
  const [first] = remedies;
  if (!first || first.kind === 'nodes') return result;
  const orders = needs.filter(({ short }) => short !== null);
  const headlineWith = (instead?: Template) =>
    render(
      headlineOf(
        outcome.status,
        ...orderHeadlines(orders, additions, result.today, instead && message(instead)),
      ).headline,
      language,
    );
  // Another headline, such as a question or a shortage of memory, stays.
  return outcome.headline === headlineWith()
    ? withFields(result, { outcome: { ...outcome, headline: headlineWith(wordsFor(first)) } })
    : result;
}

function wordsFor({ kind, changes }: Remedy): Template {
  if (kind === 'setting') return words.setting;
  const [resource, other] = (['disk', 'cpu', 'memory', 'speed'] as const).filter((name) =>
    changes.some(
      ({ key }) =>
        key.startsWith('hardware.') &&
        (name === 'speed' ? key.includes('.disks.') : key.endsWith(`.${name}`)),
    ),
  );
  return resource === undefined || other !== undefined ? words.machines : words[resource];
}
