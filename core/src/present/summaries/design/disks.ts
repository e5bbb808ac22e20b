/** Words how full the disks of a design start, with how many stores to start, and what PD can repair. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import { printMostShare, printShare } from '../../../base/units/print';
import type { Design } from '../../../model/results/design-result';
import type { SummaryFigure } from '../../summary';

const messages = {
  known: tr('The TiKV disks start {share} full.'),
  estimated: tr(
    'The TiKV disks start about {share} full. That is an estimate, so load the data and measure it.',
  ),
  grown: tr('With these nodes, today’s data fills the fullest TiKV disk to about {share}.'),
  firstLoad: tr(
    'The disk use of {share} is an estimate. If you can buy in two steps, {count} TiKV are enough to load the data and measure it, at about {first} full. `size` then says whether you need the other {rest}.',
  ),
  rebuilds: tr('PD rebuilds a lost TiKV machine.'),
  rebuildsNoLevel: tr('PD rebuilds a lost TiKV machine, but not a lost {level:term}.'),
  upTo: tr('PD can rebuild a lost TiKV machine only while the disks are at most {share} full.'),
  'with-room': tr('The disks keep no room to rebuild a lost TiKV machine.'),
  noLevel: tr('PD cannot rebuild a lost {level:term}.'),
  blocked: tr(
    'With only {count} TiKV, PD never rebuilds a lost store. If a machine fails, replace it before a second one does.',
  ),
};

const figures = {
  disks: tr('TiKV disks start'),
  full: tr('{share} full'),
  aboutFull: tr('about {share} full'),
  repair: tr('Rebuilds a lost machine'),
  rebuilds: tr('yes'),
  'with-room': tr('only with free space'),
  upTo: tr('up to {share} full'),
  blocked: tr('no'),
};

export const storeCountOf = ({ nodes }: Design) =>
  nodes.find(({ component }) => component === 'tikv')?.count ?? 0;

/** Returns true if the disks are too full for a repair from the start. */
export const startsTooFull = ({ disks, repair }: Design) => (disks?.fill ?? 0) > (repair?.maxFill ?? 1);

/** Returns the sentences on the fill of the disks, with the stores to start with if fewer do for the first load. */
export function diskNotes(design: Design, language: Language): string[] {
  const { disks, firstLoad } = design;
  if (disks === undefined) return [];
  const format = formatIn(language);
  const share = printShare(disks.fill, 'rough');
  // The cluster that a design adds nodes to has its data already.
  const isNew = design.nodes.every(({ added, count }) => added === count);
  if (!isNew) return [format(messages.grown, { share })];
  if (firstLoad === undefined)
    return [format(disks.isEstimated ? messages.estimated : messages.known, { share })];
  const { count, fill } = firstLoad;
  return [
    format(messages.firstLoad, {
      share,
      count,
      first: printShare(fill, 'rough'),
      rest: storeCountOf(design) - count,
    }),
  ];
}

/** Returns the sentences on what PD rebuilds. */
export function repairNotes(design: Design, language: Language): string[] {
  if (design.repair === undefined) return [];
  const { machine, maxFill, waitsFor: level } = design.repair;
  const format = formatIn(language);
  if (machine === 'blocked') return [format(messages.blocked, { count: storeCountOf(design) })];
  const sentences =
    machine === 'rebuilds'
      ? [level ? format(messages.rebuildsNoLevel, { level }) : format(messages.rebuilds)]
      : [
          maxFill && !startsTooFull(design)
            ? format(messages.upTo, { share: printMostShare(maxFill) })
            : format(messages[machine]),
          ...(level ? [format(messages.noLevel, { level })] : []),
        ];
  return [sentences.join(punctuation(language).sentence)];
}

/** Returns the fill and the repair as figures, for a design's card. */
export function diskFigures(design: Design, language: Language): SummaryFigure[] {
  const { disks } = design;
  const repair = startsTooFull(design) ? { machine: 'blocked' as const, maxFill: undefined } : design.repair;
  const format = formatIn(language);
  const fill =
    disks &&
    format(disks.isEstimated && disks.fill >= 0.01 ? figures.aboutFull : figures.full, {
      share: printShare(disks.fill, 'rough'),
    });
  const rebuilding =
    repair &&
    (repair.maxFill
      ? format(figures.upTo, { share: printMostShare(repair.maxFill) })
      : format(figures[repair.machine]));
  return [
    ...(fill ? [{ label: format(figures.disks), text: fill }] : []),
    ...(rebuilding ? [{ label: format(figures.repair), text: rebuilding }] : []),
  ];
}
