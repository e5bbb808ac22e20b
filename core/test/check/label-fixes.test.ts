import { strict as assert } from 'node:assert';
import type { Finding } from '#core/base/findings/finding';
import { render } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { exampleFiles } from '#core/check/example-files';
import { checkFixes } from '#core/check/offered-fixes';
import { parseEdit } from '#core/generate/reshape/cluster-edit';
import { placeQuestion } from '#core/generate/reshape/menu/line-choices';
import { withEdit } from '#core/generate/reshape/reshape';
import { documentedRules } from '#core/rules/documented';
import { changedFiles, type InputFile } from '#core/workspace/files';
import { proposalOf } from '#core/workspace/proposal/proposal';
import { pagesOf } from '../examples/pages';
import { tidbCluster } from '../examples/tidb-cluster';

const onLabels =
  /^labels\/|label|isolation|unknown-(level|site)|spread-key|zone-not-spread|no-spread|no-first-copy/;

const findingsIn = (files: readonly InputFile[]) => analyse(files, { language: 'en' }).allFindings;

/** Returns the titles of the first finding's fixes and of its question, after checking that each ends it and adds no error. */
function checkedWaysOut(files: readonly InputFile[], code: string, index = 0): string[] {
  const analysis = analyse(files, { language: 'en' });
  const ofCode = (findings: readonly Finding[]) => findings.filter((one) => one.code === code);
  const finding = ofCode(analysis.allFindings)[index];
  assert.ok(finding, analysis.allFindings.map((one) => one.code).join());
  const ways = finding.fixes.flatMap((fix) => {
    const changes = checkFixes([{ finding, fix }], analysis);
    assert.ok(changes.ok, render(fix.title, 'en'));
    return changes.result.length === 0 ? [] : { ...fix, after: changedFiles(files, changes.result) };
  });
  assert.ok(ways.length === 1 || ways.every(({ safe }) => !safe), 'one of several guesses is not safe');
  const [cluster] = analysis.clusters;
  if (finding.unknownPlace && cluster) {
    const proposal = proposalOf(analysis, cluster);
    const question = placeQuestion(proposal, finding.unknownPlace);
    const edit = parseEdit(question?.edit ?? '');
    const placed = edit.ok ? withEdit(proposal, edit.result, 'en') : edit;
    assert.ok(placed.ok && question, placed.ok ? '' : render(placed.problem, 'en'));
    ways.push({ title: question.title, safe: false, edits: [], after: [...placed.result.files] });
  }
  const errorsOf = (findings: readonly Finding[]) =>
    findings.flatMap((one) => (one.severity === 'error' ? one.code : []));
  return ways.map(({ title, after }) => {
    const [findings, name] = [findingsIn(after), render(title, 'en')];
    const shown = `${name}\n${after.map(({ text }) => text).join('\n')}`;
    assert.ok(ofCode(findings).length < ofCode(analysis.allFindings).length, shown);
    assert.deepEqual(
      errorsOf(findings).filter((error) => !errorsOf(analysis.allFindings).includes(error)),
      [],
      shown,
    );
    return name;
  });
}

describe('every mistake in labels or isolation has a fix or a question', () => {
  for (const { code, example } of pagesOf(documentedRules.filter((rule) => onLabels.test(rule.code)))) {
    it(code, () => {
      const files = exampleFiles(example, example.bad);
      const count = findingsIn(files).filter((finding) => finding.code === code).length;
      for (let index = 0; index < Math.max(1, count); index++)
        assert.notDeepEqual(checkedWaysOut(files, code, index), []);
    });
  }
});

type Labels = Record<string, string> | string | string[] | undefined;

/** Six stores, two in each of three subnets. */
function topology(pd: object, labelsOf: (zone: number, host: number) => Labels = usual, more: object = {}) {
  return {
    server_configs: { pd: { 'replication.location-labels': ['zone', 'host'], ...pd } },
    pd_servers: [1, 2, 3].map((zone) => ({ host: `10.0.${zone}.1` })),
    tidb_servers: [1, 2].map((zone) => ({ host: `10.0.${zone}.1` })),
    tikv_servers: [1, 2, 3].flatMap((zone) =>
      [1, 2].map((host) => {
        const labels = labelsOf(zone, host);
        return { host: `10.0.${zone}.${host}`, ...(labels && { config: { 'server.labels': labels } }) };
      }),
    ),
    ...more,
  };
}

function usual(zone: number, host: number) {
  return { zone: `z${zone}`, host: `h${zone}${host}` };
}

/** Block style, with each list's dashes in the column of its key. */
function blockStyle(value: unknown): string {
  if (Array.isArray(value))
    return value.map((item) => `- ${blockStyle(item).replaceAll('\n', '\n  ')}`).join('\n');
  if (typeof value !== 'object' || value === null) return String(value);
  return Object.entries(value)
    .map(([key, inner]) => {
      if (typeof inner !== 'object') return `${key}: ${inner}`;
      return `${key}:\n${blockStyle(inner).replace(/^/gm, Array.isArray(inner) ? '' : '  ')}`;
    })
    .join('\n');
}

const flowStyle = (file: object) =>
  Object.entries(file)
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}`)
    .join('\n');

const isolation = (level: unknown) => ({ 'replication.isolation-level': level });
const levels = (names: unknown) => ({ 'replication.location-labels': names });
const [toZone, toHost] = ['Set isolation-level to zone', 'Set isolation-level to host'];
const askAll = 'Say where all machines are…';

const topologies: readonly [name: string, code: string, file: object, titles: readonly string[]][] = [
  ['no such level', 'isolation-level-unknown', topology(isolation('rack')), [toZone, toHost]],
  [
    'two zones cannot isolate three replicas',
    'isolation-level-unknown',
    topology(isolation('rack'), (zone, host) => ({ ...usual(zone, host), zone: `z${Math.min(zone, 2)}` })),
    [toHost],
  ],
  [
    'three zones',
    'isolation-no-spare',
    topology(isolation('zone')),
    ['Add a spare zone with 2 TiKV', 'Lower isolation-level to host, which allows two replicas in one zone'],
  ],
  [
    'three machines',
    'isolation-no-spare',
    topology(isolation('host'), usual, {
      tikv_servers: [1, 2, 3].map((zone) => ({
        host: `10.0.${zone}.2`,
        config: { 'server.labels': usual(zone, 2) },
      })),
    }),
    ['Add a spare host with 1 TiKV'],
  ],
  ['two levels', 'isolation-level-list', topology(isolation(['zone', 'host'])), [toZone, toHost]],
  ['one level', 'isolation-level-list', topology(isolation(['zone'])), ['Write zone without the list']],
  [
    'two machines',
    'host-reused',
    topology({}, (zone, host) => usual(zone, zone === 1 ? 1 : host)),
    ['Use the address as host for 10.0.1.2'],
  ],
  [
    'one value for all',
    'host-reused',
    topology({}, (zone) => ({ zone: `z${zone}` }), {
      server_configs: { pd: levels(['zone', 'host']), tikv: { 'server.labels': { host: 'h1' } } },
    }),
    ['Use the address as host for 10.0.1.1, 10.0.1.2'],
  ],
  [
    'zones and hosts',
    'unlabelled-stores',
    topology(isolation('zone'), () => undefined),
    ['Each subnet is one zone: label the stores zone1, zone2, zone3', askAll],
  ],
  [
    'hosts',
    'unlabelled-stores',
    topology(levels(['host']), () => undefined),
    ['Label every store with its address as host'],
  ],
  [
    'the isolation level',
    'unused-level',
    topology({ ...levels(['zone', 'rack', 'host']), ...isolation('rack') }),
    ['Remove rack from location-labels', askAll],
  ],
  [
    'another name, also in isolation-level',
    'unused-level',
    topology({ ...levels(['dc', 'host']), ...isolation('dc') }),
    ['Replace dc by zone'],
  ],
  [
    'a further level',
    'unknown-key',
    topology({}, (zone, host) => ({ ...usual(zone, host), rack: `r${zone}${host}` })),
    ['Set replication.location-labels: [zone, rack, host]', 'Remove the label rack from the stores'],
  ],
  [
    'a synonym beside another unknown key',
    'unknown-key',
    topology({}, (zone, host) =>
      zone + host === 2 ? { az: 'z1', shelf: 's1', host: 'h11' } : usual(zone, host),
    ),
    ['Rename az to zone', 'Remove the label az from the stores'],
  ],
  [
    'an empty value',
    'missing-level',
    topology({}, (zone, host) => ({ ...usual(zone, host), ...(zone + host === 2 && { zone: '' }) })),
    ['Add the labels zone: z1', 'Say where this machine is…'],
  ],
  [
    'another script',
    'value-pattern',
    topology({}, (zone, host) => ({ ...usual(zone, host), zone: `${'京沪粤'[zone - 1]}a` })),
    ['Change 京a to zone-1'],
  ],
  [
    'in the levels only',
    'key-pattern',
    topology({ ...levels(['main zone', 'host']), ...isolation('main zone') }),
    ['Replace “main zone” by zone'],
  ],
  [
    'bare values',
    'not-a-map',
    topology({}, (zone, host) => `z${zone},h${zone}${host}`),
    ['Write the labels as maps (6)'],
  ],
  [
    'a map',
    'location-labels-shape',
    topology(levels({ zone: 'z1', host: 'h1' })),
    ['Set replication.location-labels: [zone, host]'],
  ],
  [
    'on every PD',
    'location-labels-on-instance',
    topology({}, usual, {
      server_configs: { tikv: { 'log.level': 'warn' } },
      pd_servers: [1, 2, 3].map((zone) => ({
        host: `10.0.${zone}.1`,
        config: { replication: { 'location-labels': ['zone', 'host'] } },
      })),
    }),
    ['Move them to server_configs.pd'],
  ],
];

const [zoneKey, hostKey] = ['topology.kubernetes.io/zone', 'kubernetes.io/hostname'];

const manifests: readonly [code: string, replication: object, titles: readonly string[]][] = [
  [
    'isolation-level-unknown',
    { 'location-labels': ['zone', 'host'], 'isolation-level': 'rack' },
    [toZone, toHost],
  ],
  [
    'isolation-level-unknown',
    { 'isolation-level': 'zone' },
    [`Set replication.location-labels: [zone, ${hostKey}]`, 'Clear isolation-level'],
  ],
  [
    'isolation-level-list',
    { 'location-labels': ['zone', 'host'], 'isolation-level': ['zone'] },
    ['Write zone without the list'],
  ],
  [
    'location-labels-shape',
    { 'location-labels': 'zone,host' },
    ['Set replication.location-labels: [zone, host]'],
  ],
  [
    'missing-location-labels',
    { 'max-replicas': 3 },
    [`Set replication.location-labels: [${zoneKey}, ${hostKey}]`],
  ],
  [
    'unknown-to-nodes',
    { 'location-labels': ['az', 'host'], 'isolation-level': 'az' },
    [`Change it to ${zoneKey}`, 'Remove az from location-labels'],
  ],
];

const configStyles: Readonly<Record<string, (replication: object) => string>> = {
  TOML: (replication) =>
    `|\n[replication]\n${Object.entries(replication)
      .map(([key, value]) => `${key} = ${JSON.stringify(value)}`)
      .join('\n')}`,
  block: (replication) => `\n${blockStyle({ replication })}`,
  flow: (replication) => JSON.stringify({ replication }),
};

describe('the ways out of a mistake in labels', () => {
  const check = (text: string, code: string, titles: readonly string[]) =>
    assert.deepEqual(
      checkedWaysOut([{ path: 'topology.yaml', text: `${text}\n` }], `labels/${code}`),
      titles,
    );
  for (const [name, code, file, titles] of topologies)
    for (const style of [blockStyle, flowStyle])
      it(`${code}, ${name}, ${style.name}${style === flowStyle ? ' @all' : ''}`, () =>
        check(style(file), code, titles));
  // TiDB Operator drops `isolation-level` from a map, which `operator/config-dropped` reports.
  for (const [code, replication, titles] of manifests)
    for (const [name, style] of Object.entries(configStyles))
      if (name === 'TOML' || !code.startsWith('isolation'))
        it(`${code} in a manifest, ${name}${name === 'flow' ? ' @all' : ''}`, () => {
          const config = style(replication).replaceAll('\n', '\n      ');
          check(tidbCluster({}).replace(/\|\n +\[replication\]\n.*/, config), code, titles);
        });
});
