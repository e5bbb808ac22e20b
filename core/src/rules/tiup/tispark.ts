import { type EffectiveInstance, hostOf, placeOf } from '../../input/formats/tiup/effective';
import { pdAndTiDB } from '../example';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';
import { onTopology } from './instances';

const messages = {
  noMaster: {
    en: 'TiSpark workers need a master, and TiUP refuses the file. Add “tispark_masters”, or remove the workers.',
    'zh-cn': 'TiSpark worker 需要 master，TiUP 会拒绝此文件。请添加“tispark_masters”，或删除 worker。',
  },
  masters: {
    en: 'TiUP takes one TiSpark master only, and refuses the file. Remove this one.',
    'zh-cn': 'TiUP 只支持一个 TiSpark master，会拒绝此文件。请删除此条目。',
  },
  workers: {
    en: '{host} has a TiSpark worker already: Spark takes one on a machine, and TiUP refuses the file. Move this one.',
    'zh-cn': '{host} 上已有 TiSpark worker：Spark 每台机器只支持一个，TiUP 会拒绝此文件。请移到其他机器。',
  },
  first: { en: 'The other one is here', 'zh-cn': '另一个在此处' },
} as const;

/** TiSpark has one master, and one worker a host. */
export const tispark: Rule = {
  code: 'tiup/tispark',
  severity: 'error',
  title: { en: 'TiSpark masters and workers that TiUP refuses', 'zh-cn': 'TiUP 不接受的 TiSpark 部署' },
  why: {
    en: 'TiUP accepts exactly one TiSpark master if there are workers, and one worker on a host. It \
refuses everything else.',
    'zh-cn': '有 TiSpark worker 时，TiUP 要求恰好一个 master，且每台主机最多一个 worker；否则会拒绝此文件。',
  },
  sources: ['pingcap/tiup pkg/cluster/spec/validate.go, validateTiSparkSpec'],
  example: {
    bad: `${pdAndTiDB}tispark_workers:
  - host: 10.0.4.1
`,
    good: `${pdAndTiDB}tispark_masters:
  - host: 10.0.4.1
tispark_workers:
  - host: 10.0.4.1
`,
  },
  check: onTopology(function* ({ instances }) {
    const masters = instances.filter(({ section }) => section.name === 'tispark_masters');
    const workers = instances.filter(({ section }) => section.name === 'tispark_workers');
    const [master, ...more] = masters;
    const [worker] = workers;
    if (master === undefined) {
      if (worker !== undefined) yield { at: placeOf(worker, 'host'), template: messages.noMaster };
      return;
    }
    for (const extra of more) {
      const others = [related(placeOf(master, 'host'), messages.first)];
      yield { at: placeOf(extra, 'host'), template: messages.masters, related: others };
    }
    yield* oneWorkerAHost(workers);
  }),
};

function* oneWorkerAHost(workers: readonly EffectiveInstance[]): Iterable<Violation> {
  const seen = new Map<string, EffectiveInstance>();
  for (const worker of workers) {
    const host = hostOf(worker);
    const first = seen.get(host);
    if (first === undefined) {
      seen.set(host, worker);
      continue;
    }
    const others = [related(placeOf(first, 'host'), messages.first)];
    yield {
      at: placeOf(worker, 'host'),
      template: messages.workers,
      args: { host },
      related: others,
    };
  }
}
