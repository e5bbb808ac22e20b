import { strict as assert } from 'node:assert';
import type { Language } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { report } from '#core/commands/report';
import { simulate } from '#core/commands/simulate';
import type { ReportData } from '#core/model/results/report';

/** A topology with `zones` × `hosts` stores, PD and TiDB on their machines. */
export function topologyText(zones: number, hosts: number, zoneName = (zone: number) => `z${zone}`): string {
  const all = Array.from({ length: zones }, (_, zone) =>
    Array.from({ length: hosts }, (_, host) => ({ zone: zone + 1, host: host + 1 })),
  ).flat();
  const address = ({ zone, host }: { zone: number; host: number }) => `10.0.${zone}.${host}`;
  const firsts = all.filter(({ host }) => host === 1);
  return [
    'server_configs:',
    '  pd:',
    '    replication.location-labels: [zone, host]',
    'pd_servers:',
    ...firsts.map((at) => `  - host: ${address(at)}`),
    'tidb_servers:',
    ...firsts.map((at) => `  - host: ${address(at)}`),
    'tikv_servers:',
    ...all.flatMap((at) => [
      `  - host: ${address(at)}`,
      '    config:',
      `      server.labels: { zone: ${JSON.stringify(zoneName(at.zone))}, host: h${at.zone}-${at.host} }`,
    ]),
    '',
  ].join('\n');
}

/** Works like `topologyText`, and has no finding: TiKV shares machines with TiDB, so its cache is set. */
export function cleanTopologyText(...shape: Parameters<typeof topologyText>): string {
  return topologyText(...shape).replace(
    '  pd:\n    replication.location-labels: [zone, host]',
    '  tikv: { storage.block-cache.capacity: 8GiB }\n  pd: { replication.location-labels: [zone, host] }',
  );
}

/** Three zones of `racks` racks. A rack has five machines with two stores each. */
export function rackedText(racks = 5): string {
  const second = (store: string) =>
    store + store.replace('    config:', '    port: 20161\n    status_port: 20181\n$&');
  return topologyText(3, 5 * racks)
    .replace('[zone, host]', '[zone, rack, host]')
    .replace(/host: h\d-(\d+)/g, (label, host) => `rack: r${Math.ceil(host / 5)}, ${label}`)
    .replace(/ {2}- host: \S+\n {4}config:\n.*\n/g, second);
}

export interface Extras {
  readonly language?: Language;
  readonly plan?: string;
  /** Dumps by their names. */
  readonly state?: Readonly<Record<string, string>>;
  /** A failure to be simulated in it. */
  readonly fail?: string;
}

/** The report of a topology, as the command makes it. */
export function reportData(
  text: string,
  { language = 'en', plan, state = {}, fail }: Extras = {},
): ReportData {
  const files = [
    { path: 'demo/topology.yaml', text },
    ...(plan === undefined ? [] : [{ path: 'demo/topology.plan.yaml', text: plan }]),
    ...Object.entries(state).map(([name, dump]) => ({
      path: `demo/state/${name}`,
      text: dump,
      state: true as const,
    })),
  ];
  const madeBy = { version: '0.1.0', command: 'regionwise demo samples --html out/report.html' };
  const data = report(analyse(files, { language }), { title: 'Regionwise report', madeBy });
  if (fail === undefined) return data;
  const answer = simulate(files, { fail, seed: 1, language, regions: true });
  assert.ok(answer.ok);
  return {
    ...data,
    clusters: data.clusters.map((cluster) => ({ ...cluster, simulations: [answer.result] })),
  };
}

/** What a reader sees of some markup, with single blanks between its parts. */
export function textOf(markup: string): string {
  return markup
    .replace(/<(style|script)\b.*?<\/\1>|<\/?span\b[^>]*>/gs, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}
