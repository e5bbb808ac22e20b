/** The edit `link A:B roundTrip=T bandwidth=R`: the plan's entry for that link gets these figures. */

import { type Message, message, tr } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import type { Result } from '../../base/result';
import { flowText } from '../../base/text/edit/render';
import { asMap, asSequence } from '../../base/text/tree/walk';
import { newItem, type PlanEntry, planNodeAt } from '../../input/formats/plan/entries';
import type { PlannedLink } from '../../input/formats/plan/network';
import { typedEntry } from '../../input/formats/plan/typed';
import { linkNamed } from '../../model/network/link-names';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { flagEntries } from '../plan/flags';
import { operandsOf, pairsOf } from './operands';
import { changed } from './steps';

const figureKeys = ['roundTrip', 'bandwidth'] as const;

type FigureKey = (typeof figureKeys)[number];

/** `between` is a text such as `east:west`. A figure is YAML, and an empty one takes that figure out of the entry. */
export type LinkEdit = { readonly kind: 'link'; readonly between: string } & Readonly<
  Partial<Record<FigureKey, string>>
>;

const listPath = ['network', 'links'];

const titles = {
  link: tr('Link {between}: {values}'),
  roundTrip: tr('round trip {value}'),
  bandwidth: tr('bandwidth {value}'),
  unstated: tr('not stated'),
};

/** Reads the words after `link`. Refuses a figure that the plan file would not take. */
export function parseLink(words: readonly string[]): Result<LinkEdit> | undefined {
  const operands = operandsOf(words);
  const start = operands.findIndex((word) => word.includes('='));
  const pairs = start > 0 ? pairsOf(operands.slice(start), figureKeys) : undefined;
  if (pairs === undefined) return undefined;
  const figures: Partial<Record<FigureKey, string>> = {};
  for (const key of figureKeys) {
    const typed = pairs[key];
    if (typed === undefined) continue;
    const yaml = /^none$/i.test(typed) ? '' : typedEntry([...listPath, 0, key], typed).yaml;
    const read =
      yaml && flagEntries({ set: [`network.links=[{ between: [a, b], ${key}: ${yaml} }]`] }, false);
    if (read && !read.ok) return read;
    figures[key] = yaml;
  }
  const ends = operands.slice(0, start).join(' ');
  const between = /[:：]/.test(ends) ? ends.replace(/ ?[:：] ?/g, ':') : ends.replace(/[ ,]/g, ':');
  return { ok: true, result: { kind: 'link', between, ...figures } };
}

/** Returns words such as `Link east – west: round trip 30 ms`. */
export function linkTitle(edit: LinkEdit): Message {
  const values = figureKeys.flatMap((key) =>
    edit[key] === undefined ? [] : message(titles[key], { value: edit[key] || message(titles.unstated) }),
  );
  return message(titles.link, { between: edit.between.replace(':', ' – '), values: joined(values, 'comma') });
}

function itemsOf({ plan }: Proposal) {
  return asSequence(planNodeAt(plan?.root, listPath))?.items ?? [];
}

/** Returns the path of an entry in the proposal's plan file, or that of a new entry if the file does not have it. */
export function pathOfEntry(proposal: Proposal, entry: PlannedLink | undefined): PlanEntry['path'] {
  const index = itemsOf(proposal).findIndex((item) => entry !== undefined && asMap(item) === entry.at);
  return [...listPath, index < 0 ? newItem : index];
}

export function link(proposal: Proposal, edit: LinkEdit): Result<Proposal> {
  const named = linkNamed(descriptionOf(proposal).network, edit.between);
  if (!named.ok) return named;
  const { between, entry } = named.result;
  const path = pathOfEntry(proposal, entry);
  const figures = figureKeys.flatMap((key) => (edit[key] === undefined ? [] : { key, yaml: edit[key] }));
  const writing = (pairs: readonly { key: string; yaml: string }[]): PlanEntry[] =>
    pairs.map(({ key, yaml }) => ({ path: [...path, key], yaml }));
  const keepsFigure = figureKeys.some((key) => edit[key] ?? entry?.[key]);
  if (path.at(-1) !== newItem)
    return changed(proposal, { entries: keepsFigure ? writing(figures) : [{ path, yaml: '' }] });
  if (!keepsFigure) return changed(proposal, {});
  const pairs = [{ key: 'between', yaml: flowText(between) }, ...figures.filter(({ yaml }) => yaml !== '')];
  const oneLine = { path, yaml: `{ ${pairs.map(({ key, yaml }) => `${key}: ${yaml}`).join(', ')} }` };
  // A new entry is written like the one before it.
  return changed(proposal, { entries: asMap(itemsOf(proposal).at(-1))?.flow ? [oneLine] : writing(pairs) });
}
