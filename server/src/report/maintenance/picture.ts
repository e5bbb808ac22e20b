/** Draws the waves of a maintenance into the picture, with the first one stopped. `browser/waves.ts` shows the others. */

import { formatIn, type Language, render, tr } from '#core/base';
import {
  type ClusterReport,
  type MaintenanceResult,
  type PictureZone,
  statusMarks,
  type TopologyInstance,
} from '#core/model';
import { machinesIn, waveByNode, waveContents, wavesName, waveWords } from '#core/present';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { type DrawingAppearance, percentOf } from '../picture/appearance';
import { drawPicture } from '../picture/grid';
import { realStateAppearance } from '../present-look';

const messages = {
  position: tr('Wave {number} of {count}'),
  previous: tr('Previous wave'),
  next: tr('Next wave'),
};

/** Returns the picture, and below it the line that names the chosen wave and leads to the others. */
export function wavesPicture(result: MaintenanceResult, cluster: ClusterReport, view: View): Markup {
  const appearance = wavesAppearance(result, cluster, view.language);
  const [cards, caption] = drawPicture(cluster.picture, { attributesFor: () => undefined }, appearance, view);
  return html`<figure class="topology">${cards}${caption}</figure>${waveChooser(result, view.language)}`;
}

function wavesAppearance(
  result: MaintenanceResult,
  cluster: ClusterReport,
  language: Language,
): DrawingAppearance {
  const format = formatIn(language);
  const real = realStateAppearance(cluster, language);
  const waveOf = waveByNode(result);
  const standingsIn = ({ group }: PictureZone) => [
    ...new Set(machinesIn(group).flatMap(({ instances }) => instances.map(({ id }) => waveOf.get(id)))),
  ];
  const zones = cluster.picture.cities.flatMap((city) => city.zones);
  const standings = new Map(zones.map((zone) => [zone.node, standingsIn(zone)]));
  // If each zone stops as a whole, its remark names the wave, and the nodes keep their figures.
  const isByZone = [...standings.values()].every((own) => own.length <= 1 && own[0] !== 'blocked');
  const wordsOf = (wave: number | 'blocked') =>
    wave === 'blocked' ? format(waveWords.blocked) : render(wavesName([wave]), language);
  const stoppedWords = (wave: number) => format(waveWords.stopped, { wave: wavesName([wave]) });
  const marksOf = (wave: number | 'blocked') =>
    wave === 'blocked'
      ? html` data-blocked`
      : html` data-wave="${wave + 1}"${wave === 0 ? html` data-stopped` : undefined}`;
  const tagOf = ({ id }: TopologyInstance) => {
    const wave = waveOf.get(id);
    if (wave === undefined) return undefined;
    return {
      attributes: marksOf(wave),
      text: isByZone
        ? undefined
        : wave === 'blocked'
          ? `${statusMarks.failed} ${wordsOf(wave)}`
          : wordsOf(wave),
    };
  };
  return {
    ...real,
    isSimulated: true,
    cpu: tidbCpusOf(result)?.[0],
    tagOf,
    hasTags: !isByZone,
    notesOf: (instance) => {
      const wave = waveOf.get(instance.id);
      return [...(wave === undefined ? [] : [wordsOf(wave)]), ...(real.notesOf?.(instance) ?? [])];
    },
    remarkOf: (zone) => {
      const own = standings.get(zone.node) ?? [];
      const waves = own.filter((one) => typeof one === 'number');
      if (waves.length === 0) return real.remarkOf?.(zone);
      const short = render(wavesName(waves), language);
      return { text: own.length === 1 && own[0] === 0 ? stoppedWords(0) : short, short };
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
  const sentences = waves.map((wave, index) => {
    const { status } = wave;
    const mark =
      status === 'ok' ? undefined : html` <span class="value ${status}">${statusMarks[status]}</span>`;
    const cpu = cpus?.[index];
    return html`<span${cpu === undefined ? undefined : html` data-cpu="${percentOf(cpu)}"`}${index > 0 ? html` hidden` : undefined}><b>${format(messages.position, { number: index + 1, count: waves.length })}</b>${mark} ${prose(render(waveContents(wave), language))}</span>`;
  });
  const button = (by: number, label: string, sign: string) =>
    html`<button type="button" class="scripted" data-by="${by}" title="${label}" aria-label="${label}">${sign}</button>`;
  return html`<p class="wave-chooser">${button(-1, format(messages.previous), '‹')}${button(1, format(messages.next), '›')}<span aria-live="polite">${sentences}</span></p>`;
}
