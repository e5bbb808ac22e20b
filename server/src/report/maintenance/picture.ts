/** Draws the waves of a maintenance into the picture, with the first one stopped. `browser/waves.ts` shows the others. */

import { abbreviatedList } from '#core/answers';
import { formatIn, type Language, render, tr } from '#core/base';
import { type ClusterReport, type MaintenanceResult, type PictureZone, statusMarks } from '#core/model';
import { cannotStop, machinesIn, stoppedName, waveByNode, wavesName } from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { type DrawingAppearance, percentOf } from '../picture/appearance';
import { drawPicture } from '../picture/grid';
import { realStateAppearance } from '../present-look';

const messages = {
  position: tr('Wave {number} of {count}'),
  previous: tr('Previous wave'),
  next: tr('Next wave'),
};

/** More names of machines would not fit on the line below the picture. The count of the rest takes the place of one. */
const maxNames = 3;

/** Returns the picture, and below it the line that names the chosen wave and leads to the others. */
export function wavesPicture(result: MaintenanceResult, cluster: ClusterReport, view: View): Markup {
  const appearance = wavesAppearance(result, cluster, view.language);
  const [cards, caption] = drawPicture(cluster.picture, { attributesFor: () => undefined }, appearance, view);
  return html`<figure class="topology">${cards}${waveChooser(result, view.language)}${caption}</figure>`;
}

function wavesAppearance(
  result: MaintenanceResult,
  cluster: ClusterReport,
  language: Language,
): DrawingAppearance {
  const real = realStateAppearance(cluster, language);
  const waveOf = waveByNode(result);
  const standingsIn = ({ group }: PictureZone) => {
    const running = machinesIn(group)
      .flatMap(({ instances }) => instances)
      .filter((one) => waveOf.has(one.id) || real.stateOf?.(one) !== 'failed');
    return [...new Set(running.map(({ id }) => waveOf.get(id)))];
  };
  const zones = cluster.picture.cities.flatMap((city) => city.zones);
  const standings = new Map(zones.map((zone) => [zone.node, standingsIn(zone)]));
  // If each zone stops as a whole, its remark names the wave, and the nodes keep their figures.
  const isByZone = [...standings.values()].every((own) => own.length <= 1 && own[0] !== 'blocked');
  const stoppedWords = (wave: number) => render(stoppedName(result, wave), language);
  const wordsOf = (wave: number | 'blocked') => {
    if (wave === 'blocked') return `${statusMarks.failed} ${formatIn(language)(cannotStop)}`;
    return result.waves.length === 1 ? stoppedWords(wave) : render(wavesName([wave]), language);
  };
  const marksOf = (wave: number | 'blocked') =>
    wave === 'blocked'
      ? html` data-blocked`
      : html` data-wave="${wave + 1}"${wave === 0 ? html` data-stopped` : undefined}`;
  return {
    ...real,
    isSimulated: true,
    cpu: tidbCpusOf(result)?.[0],
    hasTags: !isByZone,
    tagOf: ({ id }) => {
      const wave = waveOf.get(id);
      return wave === undefined
        ? undefined
        : { attributes: marksOf(wave), text: isByZone ? undefined : wordsOf(wave) };
    },
    notesOf: (instance) => {
      const wave = waveOf.get(instance.id);
      return [...(wave === undefined ? [] : [wordsOf(wave)]), ...(real.notesOf?.(instance) ?? [])];
    },
    remarkOf: (zone) => {
      const own = standings.get(zone.node) ?? [];
      const waves = own.filter((one) => typeof one === 'number');
      // The name of a wave beside a zone would say that all of it stops.
      if (waves.length === 0 || waves.length < own.length) return real.remarkOf?.(zone);
      const short = waves.length === 1 ? waves.map(wordsOf).join() : render(wavesName(waves), language);
      return { text: waves.join() === '0' ? stoppedWords(0) : short, short };
    },
    extrasOf: (zone) => {
      const [wave, ...others] = standings.get(zone) ?? [];
      if (typeof wave !== 'number' || others.length > 0) return undefined;
      return {
        attributes: html`${marksOf(wave)} data-if-running="${wordsOf(wave)}" data-if-stopped="${stoppedWords(wave)}"`,
        head: html``,
      };
    },
  };
}

/** Returns the use of TiDB's CPU in each wave. A wave names only its busiest role, so it is undefined if that ever differs. */
function tidbCpusOf({ waves }: MaintenanceResult): number[] | undefined {
  const uses = waves.flatMap(({ cpu }) => (cpu?.role === 'tidb' ? cpu.at : []));
  return uses.length === waves.length ? uses : undefined;
}

function waveChooser(result: MaintenanceResult, language: Language): Markup | undefined {
  const format = formatIn(language);
  const { waves } = result;
  if (waves.length < 2) return undefined;
  const cpus = tidbCpusOf(result);
  // A mark on every wave would tell nothing.
  const isMixed = new Set(waves.map(({ status }) => status)).size > 1;
  const sentences = waves.map(({ status, machines }, index) => {
    const mark =
      isMixed && status !== 'ok'
        ? html` <span class="value ${status}">${statusMarks[status]}</span>`
        : undefined;
    const cpu = cpus?.[index];
    return html`<span${cpu === undefined ? undefined : html` data-cpu="${percentOf(cpu)}"`}${index > 0 ? html` hidden` : undefined}><b>${format(messages.position, { number: index + 1, count: waves.length })}</b>${mark} ${render(abbreviatedList(machines, machines.length > maxNames ? maxNames - 1 : maxNames), language)}</span>`;
  });
  const button = (by: number, label: string, sign: string) =>
    html`<button type="button" class="scripted" data-by="${by}" title="${label}" aria-label="${label}">${sign}</button>`;
  return html`<p class="wave-chooser">${button(-1, format(messages.previous), '‹')}${button(1, format(messages.next), '›')}<span aria-live="polite">${sentences}</span></p>`;
}
