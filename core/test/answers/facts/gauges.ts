/** Asks the six commands about a plan, and reads single numbers, the *gauges*, from their answers. */
import { strict as assert } from 'node:assert';
import { cached } from '#core/base/collections/maps';
import { once } from '#core/base/collections/remembered';
import { sum } from '#core/base/collections/sum';
import { render } from '#core/base/messages/message';
import type { Result } from '#core/base/result';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { checkedFilesOf } from '#core/check/check';
import { change } from '#core/commands/change';
import { network } from '#core/commands/network/network';
import { simulate, simulateScenario } from '#core/commands/simulate';
import { survive } from '#core/commands/survive';
import { designing } from '#core/generate/design/design';
import { designNewCluster } from '#core/generate/design/new-cluster';
import { readWish } from '#core/generate/design/wish';
import type { SimulateResult, Warned } from '#core/model/results/results';
import { size } from '../../lazy-size/command';
import {
  type Facts,
  type Layout,
  lostStore,
  lostTiflash,
  planOf,
  policy,
  type Settings,
  sqlOf,
  topologyOf,
} from './cluster';

const options = { language: 'en' } as const;

function resultOf<Answer>(answer: Result<Answer>): Answer {
  return answer.ok ? answer.result : assert.fail(render(answer.problem, 'en'));
}

const asked = <Answer>(ask: () => Result<Answer>) => once(() => resultOf(ask()));

const scaleOut = {
  path: 'out.yaml',
  text: '# regionwise: base=a.yaml\ntikv_servers:\n  - host: 10.0.1.13\n    config:\n      server.labels: { zone: z1, rack: k113, host: h113 }\n',
};

const scenarios: Readonly<Record<string, string>> = {
  out: 'events: [{ at: 1 s, do: scaleOut, topology: out.yaml }]\nuntil: 2 min',
  settled: 'events: [{ at: 1 s, do: scaleOut, topology: out.yaml }]\nuntil: 2 h',
  in: `events: [{ at: 0 s, do: scaleIn, store: "${lostStore}:20160" }]\nuntil: 2 min`,
  restart: `events: [{ at: 0 s, do: restart, store: "${lostStore}:20160" }]\nuntil: 20 min`,
  more: 'events: [{ at: 0 s, do: set, config: { max-replicas: 5 } }]\nuntil: 5 min',
  fewer: 'events: [{ at: 0 s, do: set, config: { max-replicas: 1 } }]\nuntil: 5 min',
  drop: 'events: [{ at: 0 s, do: drop, table: orders }]\nuntil: 3 h',
  cut: 'events: [{ at: 1 s, fail: "link=z1:z2" }]\nuntil: 1 h',
  away: `events: [{ at: 0 s, do: write, rate: 40 MB/s, for: 20 min }, { at: 1 s, fail: "${lostStore}" }]\nuntil: 20 min`,
  split: 'events: [{ at: 0 s, do: split, table: orders, regions: 64 }]\nuntil: 3 h',
  spread: 'events: [{ at: 0 s, do: write, table: orders, rate: 600 MB/s, for: 30 min }]\nuntil: 30 min',
  burst: 'events: [{ at: 0 s, do: write, rate: 400 MB/s, for: 1 h }]\nuntil: 1 h',
};

/** Returns the answers for a plan. Each is worked out when it is first read. `earlierPlan` is the plan before an edit. */
export function answersFor(
  facts: Facts,
  layout: Layout | undefined,
  earlierPlan?: string,
  settings: Settings = {},
) {
  const plan = { path: 'a.plan.yaml', text: planOf(facts, layout) };
  const filesWithout = (host?: string) => [
    { path: 'a.yaml', text: topologyOf(layout, host, settings) },
    plan,
    ...(sqlOf(settings) ? [{ path: 'variables.sql', text: sqlOf(settings) }] : []),
    ...(layout === 'with a policy' ? [{ path: 'policies.sql', text: policy }] : []),
  ];
  const files = filesWithout();
  const simulated = new Map<string, SimulateResult>();
  const scenario = (name: string) => {
    const text = `topology: a.yaml\n${scenarios[name]}\n`;
    const more = [{ path: 'a.scenario.yaml', text }, ...(text.includes('out.yaml') ? [scaleOut] : [])];
    const ask = () => simulateScenario([...files, ...more], { ...options, scenario: 'a.scenario.yaml' });
    return cached(simulated, name, () => resultOf(ask()));
  };
  const simulation = (request: Partial<Parameters<typeof simulate>[1]>) =>
    asked(() => simulate(files, { ...options, seed: 1, how: 'crash', fail: '', ...request }));
  // No gauge reads a fix, and each would be tried on the files.
  const findings = (withoutSamples: boolean) =>
    once(() =>
      checkedFilesOf(analyse(files, { ...options, withoutSamples }), new Map()).flatMap(
        (file) => file.findings,
      ),
    );
  return {
    scenario,
    network: asked(() => network(files, options)),
    powerLoss: simulation({ fail: lostStore, how: 'power', untilMs: 600_000 }),
    pdLoss: simulation({ fail: 'pd=10.0.1.1:2379', pdLeader: '10.0.1.1:2379', untilMs: 600_000 }),
    shortLoss: simulation({ fail: lostStore, healsMs: 120_000, untilMs: 600_000 }),
    plan: plan.text,
    size: asked(() => size(files, options)),
    // A row of `overview` has the outcome and the year, and judges no pairs of failures.
    survive: asked(() => survive(files, { ...options, shown: 'row' })),
    simulate: simulation({ fail: lostStore }),
    tiflashLoss: simulation({ fail: lostTiflash }),
    writes: simulation({ writes: true, untilMs: 3_600_000 }),
    change: asked(() => change({ today: files, wanted: filesWithout(lostStore) }, options)),
    edit: asked(() =>
      change({ today: files.with(1, { ...plan, text: earlierPlan ?? plan.text }), wanted: files }, options),
    ),
    design: asked(() => toEnd(designing(plan, { ...options, onlyCheapest: true, isBrief: true }))),
    cheapest: once(() => toEnd(designNewCluster(resultOf(readWish(plan, options)))).found?.design),
    findings: findings(false),
    quickFindings: findings(true),
  };
}

export type Answers = ReturnType<typeof answersFor>;

const weights = { ok: 0, unknown: 1, warning: 10, failed: 100 };
const troubleOf = ({ outcome }: Warned) => sum(outcome.conditions.map(({ status }) => weights[status]));

/** The gauges. Some take a name after a colon, as in `size.nodes:tikv`. A design that is impossible costs infinitely much. */
const gauges = {
  'size.nodes': ({ size }, name) => size().needs.find(({ component }) => component === name)?.count.mid ?? 0,
  'size.figure': ({ size }, name) => sum(size().figures.map((one) => (one.name === name ? one.value : 0))),
  /** The highest use of a resource, such as `tikv/cpu`. */
  'size.use': ({ size }, name) =>
    Math.max(0, ...size().uses.map((one) => (`${one.component}/${one.resource}` === name ? one.use : 0))),
  'size.cores': ({ size }, name) => size().needs.find(({ component }) => component === name)?.each.cores ?? 0,
  'size.memory': ({ size }, name) =>
    size().budgets.find(({ resource, components }) => resource === 'memory' && components[0] === name)
      ?.neededBytes.mid ?? 0,
  'size.disk': ({ size }, name) =>
    size().budgets.find(({ resource, components }) => resource === 'disk' && components[0] === name)
      ?.neededBytes.mid ?? 0,
  'size.limit': ({ size }, name) =>
    size().budgets.find(({ resource, components }) => resource === 'memory' && components[0] === name)
      ?.limitBytes ?? 0,
  /** The high end of the memory. */
  'size.peak': ({ size }, name) =>
    size().budgets.find(({ resource, components }) => resource === 'memory' && components[0] === name)
      ?.neededBytes.high ?? 0,
  'size.holds': ({ size }) => size().holds?.data?.mid ?? 0,
  'size.lowSpace': ({ size }) => size().growth.find(({ limit }) => limit === 'lowSpace')?.bytes ?? 0,
  'network.traffic': ({ network }) =>
    sum(network().links.map(({ bytesPerSecond }) => bytesPerSecond?.mid ?? 0)),
  'survive.cut': ({ survive }) => survive().links?.[0]?.failing?.mid ?? 0,
  'simulate.leaderless': ({ powerLoss }) => powerLoss().rtoMs?.max ?? NaN,
  'simulate.pdDowntime': ({ pdLoss }) => pdLoss().client.recoveredMs?.mid ?? NaN,
  'simulate.repairEnd': ({ simulate }) => simulate().repair?.endsMs ?? Infinity,
  'simulate.leadersBack': ({ shortLoss }) =>
    shortLoss().stores.find(({ address }) => address.startsWith(lostStore))?.after.leaders ?? NaN,
  /** The Regions that the last operation of a scenario moves, and the replicas at its end. */
  'scenario.moved': ({ scenario }, name) => scenario(name).operations?.at(-1)?.regions ?? 0,
  'scenario.ends': ({ scenario }, name) => scenario(name).operations?.at(-1)?.endsMs ?? NaN,
  'scenario.replicas': ({ scenario }, name) => sum(scenario(name).stores.map(({ after }) => after.peers)),
  'scenario.rebuilds': ({ scenario }, name) => Number(scenario(name).cut?.repair?.startsMs != null),
  'scenario.keptLog': ({ scenario }, name) => scenario(name).writes?.keptLog?.bytes ?? 0,
  'scenario.backlog': ({ scenario }, name) =>
    Math.max(...(scenario(name).series ?? []).map((one) => one.backlogBytes)),
  'size.cost': ({ size }) => sum(size().bill.map(({ costPerMonth }) => costPerMonth.mid)),
  'size.daysToOrder': ({ size }) => size().additions[0]?.daysToOrder ?? Infinity,
  'size.mentions': ({ size }, name) => Number(size().workload.includes(name)),
  'size.trouble': ({ size }) => troubleOf(size()),
  'survive.trouble': ({ survive }) => troubleOf(survive()),
  'survive.outage': ({ survive }) => survive().yearly?.outageMs ?? 0,
  'simulate.trouble': ({ simulate }) => troubleOf(simulate()),
  'simulate.repair': ({ simulate }) => simulate().repair?.endsMs ?? NaN,
  'simulate.copied': ({ simulate }) => simulate().repair?.bytes ?? NaN,
  'simulate.tiflashRepair': ({ tiflashLoss }) => tiflashLoss().repair?.endsMs ?? NaN,
  'simulate.downtime': ({ simulate }) => simulate().client.recoveredMs?.mid ?? Infinity,
  'simulate.load': ({ simulate }, name) =>
    simulate().load.find(({ scope, resource }) => `${scope}/${resource}` === name)?.peak ?? 0,
  'simulate.written': ({ writes }) => writes().writes?.acceptedBytes ?? 0,
  'simulate.autoRandom': ({ writes }) => Number(JSON.stringify(writes().verdict).includes('AUTO_RANDOM(5)')),
  'simulate.hottest': ({ writes }) => writes().series?.at(-1)?.hottest ?? 0,
  /** A refused change has no time, which must not pass for a longer one. */
  'change.time': ({ change }) => change().minutes?.mid ?? NaN,
  /** The risks and refusals of changing only the plan. `change` reports what gets worse, and not what was short before. */
  'change.risks': ({ edit }) => edit().risks.length + edit().refused.length,
  'change.trouble': ({ change }) => troubleOf(change()) + change().risks.length,
  'design.cost': ({ cheapest }) => cheapest()?.costPerMonth ?? Infinity,
  'design.trouble': ({ design }) => troubleOf(design().result),
  /** The nodes on machines of this name, or in the zone of this name. */
  'design.nodes': ({ cheapest }, name) =>
    sum(cheapest()?.nodes.map((one) => (one.machine === name ? one.count : (one.byZone[name] ?? 0))) ?? []),
  'check.findings': ({ findings }) => findings().filter(({ code }) => code !== 'plan/idle-key').length,
} satisfies Record<string, (answers: Answers, name: string) => number>;

export type Gauge = `${keyof typeof gauges}${'' | `:${string}`}`;

export function read(answers: Answers, gauge: Gauge): number {
  const [kind, name = ''] = gauge.split(':');
  return gauges[kind as keyof typeof gauges](answers, name);
}
