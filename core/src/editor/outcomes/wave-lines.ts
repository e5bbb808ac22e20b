/** Builds the texts that the editor shows after the lines of a file during a maintenance: the wave of each machine. */

import { groupBy } from '../../base/collections/maps';
import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { punctuation } from '../../base/messages/punctuation';
import { printDuration } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import type { MaintenanceResult } from '../../model/results/maintenance-result';
import { statusMarks } from '../../model/results/outcome';
import { cannotStop, stoppedName, waveByNode, wavesName } from '../../present/picture/waves';
import type { LineOutcome } from './outcome-lines';

export interface WaveLine extends Pick<LineOutcome, 'head' | 'entry' | 'text'> {
  /** `full` marks a machine that cannot stop. */
  readonly state: 'same' | 'stopped' | 'full';
  /** The lines of the hover, as plain text. */
  readonly details: readonly string[];
}

export interface WaveLines {
  /** The text of each line whose machine stops, cannot stop, or is down already. */
  readonly lines: readonly WaveLine[];
  /** For each wave, the texts that replace some of these while it is stopped. */
  readonly whileStopped: readonly (readonly WaveLine[])[];
}

const messages = {
  somePods: tr('{wave}: {count} of {all} stopped'),
  down: tr('down already'),
  inNoWave: tr('The files show this machine as down, so it is in no wave.'),
  someBlocked: tr('{count} of {all} cannot stop'),
  waveHas: tr('Wave {number} stops {machines}, and takes about {time}.'),
};

/** The most Pods that a hover lists by name. */
const maxListedPods = 12;

/** Returns the texts in the order of the instances. All Pods of a component share one line. */
export function waveLines(
  result: MaintenanceResult,
  instances: readonly Instance[],
  language: Language,
): WaveLines {
  const format = formatIn(language);
  const waveOf = waveByNode(result);
  const reasons = new Map(result.blocked.flatMap(({ nodes, reason }) => nodes.map((id) => [id, reason])));
  const contents = result.waves.map((wave, index) =>
    format(messages.waveHas, {
      number: index + 1,
      machines: abbreviatedList(wave.machines),
      time: printDuration(wave.ms),
    }),
  );
  const lines: WaveLine[] = [];
  const whileStopped = result.waves.map((): WaveLine[] => []);
  for (const [head, own] of groupBy(instances, (instance) => instance.head)) {
    const all = own.length;
    const standings = own.flatMap(({ id }) => waveOf.get(id) ?? []);
    const indexes = standings.filter((one) => one !== 'blocked');
    if (standings.length === 0) {
      if (own.every(({ host }) => host !== undefined && result.down.includes(host.value)))
        lines.push({
          head,
          state: 'same',
          text: format(messages.down),
          details: [format(messages.inNoWave)],
        });
      continue;
    }
    const details = own.flatMap(({ id }) => {
      const wave = waveOf.get(id);
      if (wave === undefined) return [];
      if (all === 1) return (wave === 'blocked' ? reasons.get(id) : contents[wave]) ?? [];
      const text = wave === 'blocked' ? reasons.get(id) : render(wavesName([wave]), language);
      return id + punctuation(language).colon + text;
    });
    const line = {
      head,
      details: details.length > maxListedPods ? [...details.slice(0, maxListedPods), '…'] : details,
    };
    if (indexes.length < standings.length) {
      const count = standings.length - indexes.length;
      const text = count === all ? format(cannotStop) : format(messages.someBlocked, { count, all });
      lines.push({ ...line, state: 'full', text: `${statusMarks.failed} ${text}` });
      continue;
    }
    lines.push({ ...line, state: 'same', text: render(wavesName(indexes), language) });
    for (const [index, { length: count }] of groupBy(indexes, (one) => one)) {
      whileStopped[index]?.push({
        ...line,
        state: 'stopped',
        entry: all === 1 ? own[0].place : undefined,
        text:
          count === all
            ? render(stoppedName(result, index), language)
            : format(messages.somePods, { wave: wavesName([index]), count, all }),
      });
    }
  }
  return { lines, whileStopped };
}
