/** Draws the bar of each step, which shows the state of the Regions, or else that of the requests. */

import { formatIn, joinList, type Language, printShare, type Template, tr } from '#core/base';
import { beforeMs, type SimulateResult } from '#core/model';
import { missingCopies, type ShareCurve } from '../curves';
import { html, type Markup } from '../markup';

const part = tr('{share} {state}');

/** What a bar divides, and the name of each state. */
interface Scale {
  readonly title: Template;
  readonly states: readonly (readonly [state: keyof Split, name: Template])[];
}

type Split = Readonly<Record<'whole' | 'lacking' | 'stopped', number>>;

const ofRegions: Scale = {
  title: tr('Regions that'),
  states: [
    ['whole', tr('have all replicas')],
    ['lacking', tr('lack one')],
    ['stopped', tr('do not serve')],
  ],
};

const ofRequests: Scale = {
  title: tr('Requests that'),
  states: [
    ['whole', tr('succeed')],
    ['stopped', tr('wait or fail')],
  ],
};

/** A narrower part of a bar, in per cent, could not be seen. */
const minWidth = 3;

/** Returns the shares of the Regions in each state. A Region that does not serve counts only as that. */
export function regionSplit(result: SimulateResult, tMs: number): Split {
  const { unavailable, outage } = result;
  // Without PD or TiDB, no Region serves, although each has a leader.
  const isAllDown =
    outage && outage.what !== 'quorums' && tMs >= outage.fromMs && tMs < (outage.toMs ?? Infinity);
  const stopped = isAllDown ? 1 : shareAt(unavailable, tMs);
  const harmed = Math.max(stopped, shareAt(missingCopies.sharesOf(result), tMs));
  return { whole: 1 - harmed, lacking: harmed - stopped, stopped };
}

/** Returns a bar for each step and their legend, or undefined if no step shows any trouble. */
export function stateBars(
  result: SimulateResult,
  language: Language,
): { readonly bars: readonly Markup[]; readonly legend: Markup } | undefined {
  const format = formatIn(language);
  const { steps, stores, absences, client, cut } = result;
  // Behind a cut link, the Regions are well, and yet the requests fail.
  const hitsRegions =
    !cut?.links.length &&
    stores.some(({ role, address }) => role === 'tikv' && absences.some(({ id }) => id === address));
  const regions = steps.map(({ tMs }) => regionSplit(result, tMs));
  const requests = steps.map(({ tMs }): Split => {
    const stopped = shareAt(client.errors, tMs);
    return { whole: 1 - stopped, lacking: 0, stopped };
  });
  const showsTrouble = (splits: readonly Split[]) => splits.some(({ whole }) => whole < 1);
  const [{ title, states }, splits] =
    hitsRegions && showsTrouble(regions) ? [ofRegions, regions] : [ofRequests, requests];
  if (!showsTrouble(splits)) return undefined;
  const bar = (split: Split, index: number) => {
    const shown = states.filter(([state]) => split[state] > 1e-6);
    const widths = shown.map(([state]) => Math.max(minWidth, 100 * split[state]));
    const total = widths.reduce((sum, width) => sum + width, 0);
    const percent = (some: readonly number[]) =>
      Math.round((100 * some.reduce((sum, one) => sum + one, 0)) / total);
    const rects = shown.map(
      ([state], at) =>
        html`<rect class="${state}" x="${percent(widths.slice(0, at))}%" width="${percent(widths.slice(0, at + 1)) - percent(widths.slice(0, at))}%" height="100%"/>`,
    );
    const words = shown.map(([state, name]) =>
      format(part, { share: printShare(split[state], 'rough'), state: format(name) }),
    );
    // Nothing says how the Regions were before, if a store was down already.
    const isUnknown = steps[index]?.tMs === beforeMs && stores.some(({ before }) => before.state !== 'Up');
    return isUnknown
      ? html`<svg aria-hidden="true"></svg>`
      : html`<svg class="state" role="img" aria-label="${joinList(words, language)}">${rects}</svg>`;
  };
  const keys = states.map(([state, name]) => html`<span><i class="${state}"></i>${format(name)}</span> `);
  return { bars: splits.map(bar), legend: html`<p class="states">${format(title)} ${keys}</p>` };
}

function shareAt(shares: ShareCurve, tMs: number): number {
  return shares.findLast((point) => point.tMs <= tMs)?.share ?? 0;
}
