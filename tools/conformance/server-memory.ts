/** The memory of TiDB and PD against our own runs. `measurements/README.md` describes them. */

import { groupBy } from '#core/base/collections/maps';
import { render } from '#core/base/messages/message';
import { kib, mib } from '#core/base/units/factors';
import { size } from '#core/commands/size';
import type { SizeResult } from '#core/model/results/size-result';
import { quantile } from '../calibrate/errors';
import { filesOf } from './memory';
import type { Suite } from './suite';

interface Run {
  readonly id: string;
  readonly kind: 'connection' | 'server' | 'query' | 'table' | 'pd';
  readonly plan?: { readonly workload?: object; readonly observed?: object };
  readonly memoryGiB?: number;
  /** The highest resident memory of a whole process. */
  readonly peakMiB?: number;
  /** The memory that one connection or table keeps. */
  readonly liveKiB?: number;
}

/** `ratio` is the measurement divided by our middle estimate. */
interface Score {
  readonly ratio: number;
  readonly isMet: boolean;
}

export const serverMemory: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run: (files) => {
    const runs = files.flatMap(({ text }): Run[] => JSON.parse(text)).filter(({ plan }) => plan);
    const scores = runs.map((run) => ({
      run,
      ...(run.peakMiB ? peakScore(run, run.peakMiB) : slopeScore(run)),
    }));
    const medianOf = (some: readonly Score[]) =>
      quantile(
        some.map(({ ratio }) => ratio),
        0.5,
      );
    const countOf = (some: readonly Score[]) =>
      `${some.filter(({ isMet }) => isMet).length} of ${some.length}`;
    const connections = scores.filter(({ run }) => run.kind === 'connection');
    const peaks = scores.filter(({ run }) => run.peakMiB);
    if (scores.length === 0) return [];
    return [
      ...[...groupBy(scores, ({ run }) => run.kind)].map(([kind, some]) => ({
        note: `${kind}: ${countOf(some)} met, measured ÷ estimate ${medianOf(some).toFixed(1)} in the median`,
      })),
      {
        name: 'a working connection, measured ÷ estimate',
        wanted: 'a median from 0.5 to 2',
        got: medianOf(connections).toFixed(1),
        ok: medianOf(connections) >= 0.5 && medianOf(connections) <= 2,
      },
      {
        name: 'healthy peaks that are called normal',
        wanted: 'all',
        got: countOf(peaks),
        ok: peaks.every(({ isMet }) => isMet),
      },
    ];
  },
};

/** Sizes a cluster with one TiDB, so that this server has all connections. */
function sized({ plan }: Run, memoryGiB: number, workload: object, observed: object = {}): SizeResult {
  const machine = { cpu: 16, memory: '64 GiB', disk: '64 TB' };
  const files = filesOf({
    component: 'tidb',
    version: 'v8.5.3',
    nodes: { tidb: 1, tikv: 12 },
    plan: {
      hardware: { default: machine, tidb: { ...machine, memory: `${memoryGiB} GiB` } },
      workload: { data: '10 GB', qps: 2000, ...plan?.workload, ...workload },
      observed: { ...plan?.observed, ...observed },
    },
  });
  const answer = size(files, { language: 'en' });
  if (!answer.ok) throw new Error(render(answer.problem, 'en'));
  return answer.result;
}

function peakScore(run: Run, peakMiB: number): Score {
  const role = run.kind === 'pd' ? 'pd' : 'tidb';
  const [use] = sized(run, run.memoryGiB ?? 16, {}, { [`${role}Memory`]: `${peakMiB} MiB` }).memoryUse;
  return { ratio: (peakMiB * mib) / (use?.expectedBytes.mid ?? 0), isMet: use?.standing === 'within' };
}

/** Holds the memory of one item against what one more adds to the need. The estimate may be half to three times as much. */
function slopeScore(run: Run): Score {
  const needOf = (count: number) =>
    sized(run, 64, { [run.kind === 'table' ? 'tableCount' : 'connections']: count }).budgets.find(
      ({ resource, components }) => resource === 'memory' && components.includes('tidb'),
    )?.neededBytes.mid ?? 0;
  const ratio = ((run.liveKiB ?? 0) * kib) / ((needOf(1100) - needOf(100)) / 1000);
  return { ratio, isMet: ratio >= 1 / 3 && ratio <= 2 };
}
