/** The budgets of memory and disks against published measurements. `measurements/README.md` describes the points. */

import { stringify } from 'yaml';
import { sum } from '#core/base/collections/sum';
import { render } from '#core/base/messages/message';
import { printBytes } from '#core/base/units/print';
import type { Interval } from '#core/base/units/quantity';
import { size } from '#core/commands/size';
import type { Budget } from '#core/model/results/budget';
import { neededOf } from '#core/model/sizing/own-budget';
import { quantile } from '../calibrate/errors';
import type { Suite } from './suite';

const sections = {
  pd: 'pd_servers',
  tidb: 'tidb_servers',
  tikv: 'tikv_servers',
  tiflash: 'tiflash_servers',
  ticdc: 'cdc_servers',
  tiproxy: 'tiproxy_servers',
  monitoring: 'monitoring_servers',
} as const;

type Role = keyof typeof sections;

export interface Point {
  readonly id: string;
  readonly resource: 'memory' | 'disk';
  readonly component: Role;
  readonly state: string;
  readonly bytes: number;
  readonly atLeast?: boolean;
  readonly compare?: { readonly only?: string[]; readonly without?: string[]; readonly times?: number };
  readonly version?: string;
  readonly memory?: string;
  readonly nodes?: Partial<Record<Role, number>>;
  readonly together?: boolean;
  readonly settings?: object;
  readonly instance?: object;
  readonly plan?: object;
}

/** A range is said to hold 80 %. So few points can fall short of that by chance. */
const inRangeLeast = 0.7;

export const memory: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run: (files) => {
    const rows = files
      .flatMap(({ text }) => JSON.parse(text) as Point[])
      .map((point) => {
        const range = predicted(point);
        const isInRange = point.bytes <= range.high && (point.atLeast === true || point.bytes >= range.low);
        return { point, range, isInRange };
      });
    const healthy = rows.filter(({ point }) => point.state === 'healthy');
    if (healthy.length === 0) return [];
    const summaries = (['memory', 'disk'] as const).map((resource) => {
      const own = healthy.filter(({ point }) => point.resource === resource);
      const widths = own.map(({ range }) => range.high / range.low);
      const errors = own.flatMap(({ point, range }) =>
        point.atLeast ? [] : Math.abs(range.mid / point.bytes - 1),
      );
      const count = `${own.filter(({ isInRange }) => isInRange).length} of ${own.length} in range`;
      const width = `median width ${quantile(widths, 0.5).toFixed(1)} (high ÷ low)`;
      return {
        note: `${resource}: ${count}, ${width}, median error ${Math.round(100 * quantile(errors, 0.5))} % of ${errors.length}`,
      };
    });
    const inRange = healthy.filter(({ isInRange }) => isInRange).length;
    return [
      ...rows.map(({ point, range, isInRange }) => ({ note: lineOf(point, range, isInRange) })),
      ...summaries,
      {
        name: 'healthy points in range',
        wanted: `at least ${100 * inRangeLeast} %`,
        got: `${inRange} of ${healthy.length}`,
        ok: inRange >= inRangeLeast * healthy.length,
      },
    ];
  },
};

function lineOf({ id, state, bytes, atLeast }: Point, { low, mid, high }: Interval, isInRange: boolean) {
  const measured = `${atLeast ? 'at least ' : ''}${printBytes(bytes)}`;
  const range = `${printBytes(mid)} (${printBytes(low)} to ${printBytes(high)})`;
  return `${id} (${state}): measured ${measured}, predicted ${range}${isInRange ? '' : ', outside'}`;
}

/** Returns the parts of today's budget that the point has measured. */
export function predicted(point: Point): Interval {
  const answer = size(filesOf(point), { language: 'en', horizon: 0 });
  if (!answer.ok) throw new Error(`${point.id}: ${render(answer.problem, 'en')}`);
  const isMeant = ({ resource, components }: Budget) =>
    resource === point.resource && components.includes(point.component);
  const { only, without = [], times = 1 } = point.compare ?? {};
  const parts = (answer.result.budgets.find(isMeant)?.parts ?? []).filter(
    ({ name }) => (only?.includes(name) ?? true) && !without.includes(name),
  );
  // The parts of a disk all follow the same compression, so their ends add up.
  const end = (which: keyof Interval) =>
    times *
    (point.resource === 'memory' ? neededOf(parts)[which] : sum(parts.map(({ bytes }) => bytes[which])));
  return { low: end('low'), mid: end('mid'), high: end('high') };
}

export function filesOf({
  component,
  version,
  memory,
  nodes,
  together,
  settings,
  instance,
  plan,
}: Omit<Point, 'id' | 'resource' | 'state' | 'bytes'>) {
  const counts: Partial<Record<Role, number>> = { pd: 3, tidb: 2, tikv: 3, ...nodes };
  const servers = Object.entries(sections).flatMap(([role, section], subnet) => {
    const own = Array.from({ length: counts[role as Role] ?? 0 }, (_, at) => ({
      host: `10.0.${together ? 0 : subnet}.${at + 1}`,
      ...(role === component ? instance : {}),
    }));
    return own.length === 0 ? [] : [[section, own]];
  });
  const hardware = memory && { [together ? 'default' : component]: { memory } };
  return [
    { path: 'topology.yaml', text: stringify({ server_configs: settings, ...Object.fromEntries(servers) }) },
    { path: 'topology.plan.yaml', text: stringify({ version, hardware, ...plan }) },
  ];
}
