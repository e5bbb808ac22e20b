import { simulating } from '#core/answers/simulate/simulate';
import { randomStream } from '#core/base/random';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { simulateScenario } from '#core/commands/simulate';
import { RegionGroup } from '#core/engines/elections/region-group';
import { raftstoreDefaults } from '#core/engines/raft/tikv/settings';
import { describeCluster } from '#core/model/description/describe';
import type { Figure } from './figures';

const runs = 3;
const zones = 3;

/** One of three zones is lost for good: every copy that it had is rebuilt in the other two. */
export function measureZoneFailure(): Figure[] {
  const rows = [
    { stores: 150, regions: 1_000_000, aim: 500 },
    { stores: 150, regions: 10_000_000, aim: 2000 },
    { stores: 1000, regions: 10_000_000, aim: 3000 },
  ];
  return rows.map(({ stores, regions, aim }) => {
    const files = clusterOf(stores, regions);
    const valuesMs = Array.from({ length: runs }, (_, run) => {
      const { clusters, plans } = analyse(files, { language: 'en' });
      const [cluster] = clusters;
      if (cluster === undefined) throw new Error('the topology holds one cluster');
      const from = process.cpuUsage();
      toEnd(
        simulating(describeCluster(cluster, plans.get(cluster)), {
          fail: 'zone=z0',
          seed: run + 1,
          language: 'en',
        }),
      );
      const { user, system } = process.cpuUsage(from);
      return (user + system) / 1000;
    });
    const name = `a zone of ${stores} stores and ${regions / 1e6} million Regions fails, processor time`;
    return { name, unit: 'ms', aim, values: valuesMs };
  });
}

/** What a user waits for in the editor: a process that has simulated before, and a cluster that is described already. */
export function measureWarmFailures(): Figure[] {
  const [warmUps, measured] = [8, 9];
  return [9, 150].flatMap((stores) => {
    const { clusters, plans } = analyse(clusterOf(stores, 1_000_000), { language: 'en' });
    const [cluster] = clusters;
    if (cluster === undefined) throw new Error('the topology holds one cluster');
    const described = describeCluster(cluster, plans.get(cluster));
    return ['zone=z0', 'host=h0-1'].map((fail): Figure => {
      const values = Array.from({ length: warmUps + measured }, (_, run) => {
        const fromMs = performance.now();
        toEnd(simulating(described, { fail, seed: run + 1, language: 'en' }));
        return performance.now() - fromMs;
      });
      return {
        name: `${fail} of ${stores} stores fails, warm`,
        unit: 'ms',
        aim: 100,
        values: values.slice(warmUps),
      };
    });
  });
}

/** Milliseconds of processor time, for each of some runs. */
export function processorMs(work: (run: number) => void): number[] {
  return Array.from({ length: runs }, (_, run) => {
    const from = process.cpuUsage();
    work(run);
    const { user, system } = process.cpuUsage(from);
    return (user + system) / 1000;
  });
}

const day = `topology: topology.yaml
events:
  - { at: 0 s, fail: host=h0-3 }
  - { at: 3 h, fail: host=h0-7 }
  - { at: 6 h, do: scaleOut, topology: more.yaml }
until: 1 day
`;

/** The two zooms: Raft message by message, and PD over a day. */
export function measureScenarios(): Figure[] {
  const more = 'tikv_servers:\n  - { host: 10.0.9.1, config: { server.labels: { zone: z0, host: new } } }\n';
  const files = [
    ...clusterOf(150, 10_000_000),
    { path: 'more.yaml', text: more },
    { path: 'day.scenario.yaml', text: day },
  ];
  const days = processorMs((run) => {
    const answer = simulateScenario(files, { scenario: 'day.scenario.yaml', seed: run + 1, language: 'en' });
    if (!answer.ok) throw new Error(answer.problem.template.en);
  });
  const minutes = processorMs((run) => {
    const random = randomStream(run, 'bench');
    for (let groups = 0; groups < 1000; groups++) {
      const group = new RegionGroup(3, raftstoreDefaults('v8.1.0'), random);
      group.advanceBy(5000);
      group.stop(1);
      for (const id of [2, 3]) group.noticeLoss(id, 1, 1);
      group.advanceBy(55_000);
    }
  });
  return [
    {
      name: '60 s around a crash, 1,000 Raft groups, processor time',
      unit: 'ms',
      aim: 2000,
      values: minutes,
    },
    {
      name: 'a day of 10 million Regions, two failures and a scale-out, processor time',
      unit: 'ms',
      aim: 5000,
      values: days,
    },
  ];
}

/** A host of a small cluster fails and returns in turn, every two minutes. */
export function measureReturns(): Figure[] {
  const events = Array.from(
    { length: 100 },
    (_, at) => `  - { at: ${2 * at} min, ${at % 2 === 0 ? 'fail' : 'heal'}: host=h0-1 }\n`,
  );
  const scenario = 'returns.scenario.yaml';
  const files = [
    ...clusterOf(6, 60_000),
    { path: scenario, text: `topology: topology.yaml\nevents:\n${events.join('')}` },
  ];
  const values = processorMs((run) => {
    const answer = simulateScenario(files, { scenario, seed: run + 1, language: 'en' });
    if (!answer.ok) throw new Error(answer.problem.template.en);
  });
  return [
    {
      name: '100 events on 6 stores, 50 failures and 50 returns, processor time',
      unit: 'ms',
      aim: 2000,
      values,
    },
  ];
}

export function clusterOf(stores: number, regions: number) {
  const places = Array.from({ length: stores }, (_, at) => [at % zones, Math.floor(at / zones)] as const);
  const topology = [
    'server_configs:',
    '  pd: { replication.location-labels: [zone, host] }',
    'pd_servers:',
    ...places.slice(0, zones).map(([zone]) => `  - host: 10.${zone}.0.1`),
    'tikv_servers:',
    ...places.map(([zone, at]) => {
      const labels = `zone: z${zone}, host: h${zone}-${at}`;
      return `  - { host: 10.${zone}.${at >> 8}.${(at & 255) + 1}, config: { server.labels: { ${labels} } } }`;
    }),
    '',
  ].join('\n');
  const plan = [
    'version: v8.1.0',
    'hardware: { tikv: { disk: 8 TB } }',
    'observed:',
    `  regions: ${regions}`,
    '  storeUsed: 3 TB',
    '',
  ].join('\n');
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ];
}
