/** Failures recorded on a running TiKV, each kind beside what `simulate` says of it. */
import { parse, stringify } from 'yaml';
import { groupBy } from '#core/base/collections/maps';
import { simulate } from '#core/index';
import type { ClientResult } from '#core/model/results/results';
import type { CaseFile } from '../suite';

/** What was done to the processes, and the kind of failure that `simulate` has for it. */
export const methods = {
  kill: { title: 'killed', how: 'crash' },
  stop: { title: 'stopped', how: 'pause' },
  freeze: { title: 'raftstore stuck', how: 'hang' },
  freezemute: { title: 'raftstore and reports to PD stuck', how: 'hang' },
  freezeio: { title: 'disk threads stuck', how: 'slow-disk' },
} as const;

const targets = { store: 'one store', zone: 'the zone of PD’s leader', pd: 'PD’s leader' };

/** An entry of `runs.json`. Times are seconds after the failure. */
export interface Run {
  readonly what: keyof typeof targets;
  readonly how: keyof typeof methods;
  readonly stores: number;
  /** The machine was overloaded, and leaders moved for other reasons. */
  readonly disturbed: boolean;
  readonly allServedS: number;
  /** The time is null for a Region that was never asked. */
  readonly regions: readonly (readonly [
    kind: string,
    lostLeader: boolean,
    newLeaderS: number | null,
    firstSuccessS: number | null,
  ])[];
}

export interface Kind {
  readonly title: string;
  readonly what: Run['what'];
  readonly how: Run['how'];
  /** `number` is the position in `runs.json`, from 1. */
  readonly runs: readonly (Run & { readonly number: number })[];
  readonly predicted: ClientResult;
}

interface Topology {
  readonly pd_servers: readonly { readonly host: string }[];
  readonly tikv_servers: readonly {
    readonly host: string;
    readonly config: { readonly 'server.labels': { readonly zone: string } };
  }[];
}

/** Longer than any interruption, and shorter than the time until PD rebuilds copies. */
const untilMs = 25 * 60_000;

/** Throws if one of `runs.json`, `topology.yaml` and `topology.plan.yaml` is missing, or if `simulate` refuses. */
export function compareFailovers(files: readonly CaseFile[]): Kind[] {
  const textOf = (name: string) => {
    const file = files.find(({ path }) => path === name);
    if (file === undefined) throw new Error(`there is no ${name}`);
    return file.text;
  };
  const runs = (JSON.parse(textOf('runs.json')) as Run[]).map((run, at) => ({ ...run, number: at + 1 }));
  const topology = parse(textOf('topology.yaml')) as Topology;
  const plan = textOf('topology.plan.yaml');
  const kinds = groupBy(runs, ({ what, how, stores }) => `${what} ${how} ${stores}`);
  return [...kinds.values()]
    .flatMap((alike): Kind[] =>
      alike.slice(0, 1).map((run) => ({
        title: `${targets[run.what]}, ${methods[run.how].title}`,
        what: run.what,
        how: run.how,
        runs: alike,
        predicted: predict(run, withStores(topology, run.stores), plan),
      })),
    )
    .sort(
      (a, b) => rank(targets, a.what) - rank(targets, b.what) || rank(methods, a.how) - rank(methods, b.how),
    );
}

function rank(table: object, key: string): number {
  return Object.keys(table).indexOf(key);
}

/** As many stores in each zone. */
function withStores(topology: Topology, count: number): Topology {
  const zones = groupBy(topology.tikv_servers, ({ config }) => config['server.labels'].zone);
  const kept = [...zones.values()].flatMap((stores) => stores.slice(0, count / zones.size));
  if (kept.length !== count) throw new Error(`topology.yaml does not have ${count} stores in equal zones`);
  return { ...topology, tikv_servers: kept };
}

/** The first store fails, or its zone, or the first member of PD. That member is in this zone, and a dump says that it leads. */
function predict({ what, how }: Run, topology: Topology, plan: string): ClientResult {
  const members = topology.pd_servers.map(({ host }, at) => ({
    name: `pd-${host}-2379`,
    member_id: at + 1,
    client_urls: [`http://${host}:2379`],
  }));
  const [[leader], [store]] = [members, topology.tikv_servers];
  const fail = {
    store: `store=${store?.host}:20160`,
    zone: `zone=${store?.config['server.labels'].zone}`,
    pd: `pd=${leader?.name}`,
  }[what];
  const answer = simulate(
    [
      { path: 'topology.yaml', text: stringify(topology) },
      { path: 'topology.plan.yaml', text: plan },
      {
        path: 'state/members.json',
        text: JSON.stringify({ members, leader, etcd_leader: leader }),
        state: true,
      },
    ],
    { fail, how: methods[how].how, untilMs },
  );
  if (!answer.ok) throw new Error(`simulate refuses ${fail}: ${JSON.stringify(answer)}`);
  return answer.result.client;
}
