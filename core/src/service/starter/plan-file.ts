/** The plan beside a new topology: what the cluster has to hold and to bear, and on which machines. */
import type { Language } from '../../base/messages/message';
import { stringText } from '../../base/text/render';
import { printBytes } from '../../base/units/print';
import type { Layout, Machine } from './layout';
import { comment } from './said';
import { placeLabels } from './tiup-file';
import type { Wishes } from './wishes';

/** `diskBytes` is left out where it is still to be found. */
export function planFile(
  { machines, hasZones, isShared }: Layout,
  { platform, survive, data }: Wishes,
  diskBytes: number | undefined,
  language: Language,
): string {
  const isTiUP = platform === 'tiup';
  const levels = {
    zone: isTiUP ? 'zone' : 'topology.kubernetes.io/zone',
    machine: 'host',
    nothing: 'none',
  } as const;
  const disk = diskBytes === undefined ? '' : `, disk: ${printBytes(diskBytes)}`;
  return [
    ...comment('plan', language, 0),
    'workload:',
    ...comment('data', language, 2),
    `  data: ${data}`,
    'objectives:',
    ...comment('objective', language, 2),
    `  survive: ${levels[survive]}`,
    ...(isTiUP
      ? [
          ...comment('hardware', language, 0),
          'hardware:',
          ...(isShared
            ? [`  default: { cpu: 16, memory: 64 GB${disk} }`]
            : [
                '  default: { cpu: 16, memory: 64 GB, disk: 500 GB }',
                `  tikv: { cpu: 16, memory: 64 GB${disk} }`,
              ]),
        ]
      : []),
    ...(isTiUP && hasZones ? hostLines(machines, language) : []),
    '',
  ].join('\n');
}

/** The section `hosts`. The place of a store is in its labels; of a machine without one only the plan can tell. */
export function hostLines(machines: readonly Machine[], language: Language): readonly string[] {
  const lines = machines
    .filter(({ tikv, tiflash }) => !tikv && !tiflash)
    .map((machine) => `  ${stringText(machine.address)}: { labels: { ${placeLabels(machine)} } }`);
  return lines.length === 0 ? [] : [...comment('places', language, 0), 'hosts:', ...lines];
}
