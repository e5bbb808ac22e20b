/** Draws the parts of the tab *Design* that explain the waits: the places for the leaders, the hops and the traffic. */

import { fnv1a, formatIn, printBandwidth, printShare, printWait, punctuation, tr, trAs } from '#core/base';
import type { NetworkSheet } from '#core/commands';
import type { LinkTraffic } from '#core/model';
import { type FollowedChoice, type FollowedRequest, pendingFigure } from '#core/present';
import { commandBlocks, setupBlock } from '../command';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { tableBlock } from '../screen/values';

const messages = {
  leaders: tr('From {sites}, with TiKV’s and PD’s leaders'),
  leadersOfAll: tr('From all TiDB, with TiKV’s and PD’s leaders'),
  read: trAs('a request', 'Read'),
  write: trAs('a request', 'Write'),
  afterLoss: tr('Write, one site down'),
  without: tr('without {failed}'),
  asDrawn: tr('as drawn'),
  inSite: trAs('leaders', 'in {site}'),
  stops: trAs('service', 'stops'),
  followWrite: tr('Follow one write'),
  follow: tr('Follow one request'),
  kind: tr('Request'),
  origin: trAs('a site', 'From'),
  leader: tr('Its row’s leader in'),
  total: tr('Time on the network'),
  traffic: tr('Traffic on each link'),
  link: trAs('between sites', 'Link'),
  busier: tr('Busier direction'),
  range: tr('{low} to {high}'),
  about: tr('about {traffic}'),
  use: tr('{share} of {total}'),
  bandwidth: tr('Bandwidth'),
  noBandwidth: trAs('field', 'not given'),
  noWorkload: tr('The traffic is unknown, because the files state neither queries nor writes.'),
};

/** `.places` is the table of the leaders' places, `.followed` chooses a request, and `.hops` has a bar for each of its hops. */
export const networkStyle = `
.places { margin-bottom: 8px; border-bottom: 1px solid var(--line); }
.places :is(th, td) { padding: 4px 10px 4px 0; }
.places thead th { white-space: normal; vertical-align: bottom; }
.places .advised > * { font-weight: 650; }
.places small { display: inline-block; }
:is(.places, .hops) :is(small, th:first-child) { overflow-wrap: anywhere; }
.followed { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 12px; margin: 2px 2px 6px; }
.followed label { max-width: 100%; }
.followed select { max-width: 100%; height: 24px; border: 1px solid var(--link); border-radius: 6px; background: var(--bg); color: var(--link); font: inherit; }
.hops + .note { margin-top: 6px; }
.hops :is(th, td) { padding: 3px 10px 3px 0; vertical-align: middle; }
.hops td:nth-of-type(2) { width: 36%; }
.hops th small { display: block; font-size: 12px; }
.hops td:first-of-type { width: 1%; text-align: right; white-space: nowrap; }
.hops svg { display: block; width: 100%; height: 12px; fill: color-mix(in srgb, var(--blue) 60%, var(--bg)); forced-color-adjust: none; }
.hops .timestamp { fill: var(--faint); }
.hops .majority { fill: var(--blue); }
.hops tfoot > tr > * { border-top: 1px solid var(--line); font-weight: 650; }`;

const timeText = (ms: number) => prose(printWait(ms).text);

/** Returns the table of the leaders' places, unless they all give the same waits. `isQuick` leaves the waits after a loss pending. */
export function leaderPlaces(
  { leaders, advice }: NetworkSheet,
  isQuick: boolean,
  view: View,
): Markup | undefined {
  const { language } = view;
  if (leaders === undefined || leaders.sites.length === 0) return undefined;
  const format = formatIn(language);
  const { today, sites } = leaders;
  const waitsOf = ({ readMs, writeMs }: typeof today) =>
    [readMs, writeMs].map((ms) => printWait(ms).text).join();
  if (sites.every((one) => waitsOf(one) === waitsOf(today))) return undefined;
  const row = ({ readMs, writeMs, afterLoss }: typeof today, title: string, isAdvised: boolean) => {
    const loss = isQuick ? undefined : afterLoss();
    const lossCell = loss
      ? html`${timeText(loss.writeMs)} <small>${format(messages.without, { failed: loss.site.name })}</small>`
      : isQuick
        ? pendingFigure
        : format(messages.stops);
    return html`<tr${isAdvised ? html` class="advised"` : undefined}><th scope="row">${title}</th><td>${timeText(readMs)}</td><td>${timeText(writeMs)}</td><td>${lossCell}</td></tr>`;
  };
  // Advice may also move the application. It then promises another wait than the row of its site has.
  const isPromised = ({ site, writeMs }: (typeof sites)[number]) =>
    site.name === advice?.site && printWait(writeMs).text === printWait(advice.writeMs).text;
  const rows = [
    row(today, format(messages.asDrawn), false),
    sites.map((one) => row(one, format(messages.inSite, { site: one.site.name }), isPromised(one))),
  ];
  const { standing, places } = today.network.application;
  const origins = places.map(({ site }) => site.name).join(', ');
  const heads = [
    format(standing === 'any' ? messages.leadersOfAll : messages.leaders, { sites: origins }),
    ...[messages.read, messages.write, messages.afterLoss].map((head) => format(head)),
  ];
  return html`<table class="places"><thead><tr>${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead><tbody>${rows}</tbody></table>`;
}

/** Returns the commands that follow the advice, if no edit can. */
export function adviceCommands(
  { setup = [], commands }: NonNullable<NetworkSheet['advice']>,
  view: View,
): Markup | undefined {
  return commands && html`${setupBlock(setup, view)}${commandBlocks(commands, view.language)}`;
}

/** Returns *Follow one write*. Each bar begins where the one before it ends. */
export function followedHops(
  { choices, ms, hops, assumptions }: FollowedRequest,
  { id, language }: View,
): Markup {
  const format = formatIn(language);
  const switches = (['kind', 'origin', 'leader'] satisfies FollowedChoice[]).map((name) => {
    const { chosen, options } = choices[name];
    const items = options.map(
      ([value, label]) =>
        html`<option value="${value}"${value === chosen ? html` selected` : undefined}>${label}</option>`,
    );
    // The id follows the options, so that a list never keeps the user's choice for other sites.
    return html`<label>${format(messages[name])} <select id="${id}-${name}-${fnv1a(options.join())}" data-choice="${name}">${items}</select></label>`;
  });
  const percentOf = (part: number) => ((100 * part) / (ms || 1)).toFixed(1);
  let startMs = 0;
  const rows = hops.map((hop) => {
    const bar = html`<svg aria-hidden="true" class="${hop.leg}"><rect x="${percentOf(startMs)}%" width="${percentOf(hop.ms)}%" height="100%" rx="2"></rect></svg>`;
    startMs += hop.ms;
    return html`<tr><th scope="row">${hop.title} <small>${hop.way}</small></th><td>${timeText(hop.ms)}</td><td>${bar}</td></tr>`;
  });
  const total = html`<tr><th scope="row">${format(messages.total)}</th><td>${timeText(ms)}</td><td></td></tr>`;
  const title = format(choices.kind.chosen === 'write' ? messages.followWrite : messages.follow);
  return html`<h4>${title}</h4><p class="followed">${switches}</p><table class="hops"><tbody>${rows}</tbody><tfoot>${total}</tfoot></table><p class="note">${assumptions.join(punctuation(language).sentence)}</p>`;
}

/** Returns the traffic on each link, with its title. */
export function linkTraffic({ traffic }: NetworkSheet, view: View): Markup {
  const format = formatIn(view.language);
  const row = ({ link, bytesPerSecond, use }: LinkTraffic) =>
    bytesPerSecond && [
      link.between.join(' – '),
      {
        text: format(messages.about, { traffic: printBandwidth(bytesPerSecond.mid) }),
        note: format(messages.range, {
          low: printBandwidth(bytesPerSecond.low),
          high: printBandwidth(bytesPerSecond.high),
        }),
      },
      use === undefined
        ? format(messages.noBandwidth)
        : format(messages.use, {
            share: printShare(use, 'rough'),
            total: printBandwidth(link.bandwidth ?? 0),
          }),
    ];
  const rows = traffic?.map(row).filter((cells) => cells !== undefined) ?? [];
  const columns = [messages.link, messages.busier, messages.bandwidth].map((title) => ({
    title: format(title),
    align: 'left' as const,
  }));
  const body =
    rows.length > 0
      ? tableBlock({ columns, rows }, view)
      : html`<p>${traffic ? format(messages.noWorkload) : pendingFigure}</p>`;
  return html`<h4>${format(messages.traffic)}</h4>${body}`;
}
