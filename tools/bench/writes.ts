import { simulateScenario } from '#core/commands/simulate';
import type { Figure } from './figures';
import { clusterOf, processorMs } from './simulation';

const scenario = 'writes.scenario.yaml';

/** 32 TB that grow by 68 TB in three years: a million Regions of 96 MiB. */
const growth = (primary: string) => ({
  stores: 100,
  workload: `{ growth: 63 GB/day, tables: [{ name: t, rows: 32000000000, row: 1000 B, primary: ${primary} }] }`,
  script: 'writes: plan\nuntil: 1095 d',
  aim: 3000,
});

const rows = [
  { name: 'three years of growth on 100 stores, random keys', ...growth('random') },
  { name: 'three years of growth on 100 stores, rising keys', ...growth('auto_increment') },
  {
    name: 'an hour of a hot table on 30 stores',
    stores: 30,
    workload: '{ tables: [{ name: t, rows: 10000000000, row: 1000 B, primary: auto_increment }] }',
    script: 'events: [{ at: 0 s, do: write, table: t, rate: 200 MB/s, for: 1 h }]\nuntil: 1 h',
    aim: 1000,
  },
];

/** Simulations with writes, with the advice that they try. The memory is that of the whole process, so run them alone. */
export function measureWrites(): Figure[] {
  const times = rows.map(({ name, stores, workload, script, aim }): Figure => {
    const plan = `version: v8.1.0\nworkload: ${workload}\nhardware: { tikv: { cpu: 16, memory: 64 GiB, disk: 4 TB } }\n`;
    const files = [
      ...clusterOf(stores, 0).filter(({ path }) => path === 'topology.yaml'),
      { path: 'topology.plan.yaml', text: plan },
      { path: scenario, text: `topology: topology.yaml\n${script}\n` },
    ];
    let regions = 0;
    const values = processorMs((run) => {
      const answer = simulateScenario(files, { scenario, seed: run + 1, language: 'en' });
      if (!answer.ok) throw new Error(answer.problem.template.en);
      regions = answer.result.series?.at(-1)?.regions ?? 0;
    });
    return {
      name: `${name}, ${regions.toLocaleString('en')} Regions, processor time`,
      unit: 'ms',
      aim,
      values,
    };
  });
  const peak = process.resourceUsage().maxRSS / 1024;
  return [...times, { name: 'simulations with writes, most memory', unit: 'MiB', aim: 286, values: [peak] }];
}
