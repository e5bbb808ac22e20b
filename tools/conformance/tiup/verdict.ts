/** What `check` and `change` say about an operation of TiUP, in the words of TiUP's cases. */
import { parseDocument } from 'yaml';
import type { Finding } from '#core/base/findings/finding';
import { render } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { change } from '#core/commands/change';
import { openProposal } from '#core/commands/open-proposal';
import { type EffectiveTopology, idOf } from '#core/input/formats/tiup/effective';
import { topologyOf } from '#core/input/formats/tiup/of-cluster';
import { differenceOf } from '#core/model/difference/difference';
import { breaksLater } from '../corpus/stricter';

export type Operation =
  | 'parse'
  | 'parse+dir-check'
  | 'deploy'
  | 'init-config'
  | 'scale-out'
  | 'edit-config'
  | 'cross-cluster'
  | 'scale-in';

export interface Request {
  readonly operation: Operation;
  readonly yaml: string;
  /** The running cluster of a scale-out or an edit, or the other cluster of the control machine. */
  readonly base?: string | undefined;
  readonly version: string;
  /** The instances that a scale-in removes. */
  readonly nodes?: readonly string[] | undefined;
}

export interface Objection {
  readonly kind: string;
  /** Also an error on files that TiUP accepts, because the cluster breaks later. */
  readonly isStricter: boolean;
  readonly finding?: Finding;
}

export interface Answer {
  /** All of them, whereas TiUP stops at its first. */
  readonly objections: readonly Objection[];
  readonly topology: EffectiveTopology | undefined;
}

/** Any other code `tiup/KIND` stands for KIND. */
const kinds: readonly (readonly [RegExp, string])[] = [
  [/^tiup\/(unknown-section|newer-field)$/, 'unknown-field'],
  [/^tiup\/wrong-type$/, 'type-error'],
  [/^tiup\/null-item$|^labels\/location-labels-shape$/, 'crash'],
  [/^tiup\/missing-host$/, 'empty-host'],
  [/^tiup\/duplicate-name$/, 'name-duplicate'],
  [/^tiup\/ignore-exporter-mismatch$/, 'ignore_exporter-mismatch'],
  [/^yaml\/duplicate-key$/, 'duplicate-key'],
  [/^yaml\//, 'yaml-syntax'],
  [/^labels\//, 'labels'],
];

/** No errors, because files show neither TiUP's version nor whether two clusters share a control machine. */
const milder = ['tiup/newer-field', 'tiup/cross-cluster-conflict'];

/** Errors on cases that TiUP accepts, besides those of the corpus. Each rule's page says what breaks. */
const stricter = [
  'tiup/bad-host',
  'tiup/binlog-removed',
  'tiup/pd-microservices',
  'tiup/shared-deploy-dir',
  'tiup/unknown-mode',
  'tiup/unknown-version',
];

/** `check` reports these at once. TiUP finds them only after the operation. */
const afterDeploy = ['grafana-without-prometheus'];
const afterParse = [...afterDeploy, 'labels', 'no-instance', 'version-gate'];
const foundLater: Readonly<Partial<Record<Operation, readonly string[]>>> = {
  parse: [...afterParse, 'dir-overlap'],
  'parse+dir-check': afterParse,
  'cross-cluster': afterParse,
  deploy: afterDeploy,
};

const path = 'topology.yaml';

/** Runs `check` on the files of an operation, and `change` on an edit or a scale-in. */
export function answerTo(request: Request): Answer {
  const { operation, yaml, base, version } = request;
  const text = operation === 'scale-out' ? `# regionwise: base=base.yaml\n${yaml}` : asWhole(yaml);
  const others =
    base === undefined || operation === 'edit-config' ? [] : [{ path: 'base.yaml', text: asWhole(base) }];
  const { byFile, clusters } = analyse([...others, { path, text }], {
    language: 'en',
    clusterVersion: version,
  });
  const cluster = clusters.find((one) => one.path === path);
  const topology = cluster && topologyOf(cluster);
  const objections = (byFile.get(path) ?? [])
    .filter(({ severity, code }) => severity === 'error' || milder.includes(code))
    .map(objectionOf)
    .filter(({ kind }) => !foundLater[operation]?.includes(kind));
  if (operation === 'edit-config' && !isEdit(request))
    objections.push({ kind: 'immutable-field', isStricter: false });
  if (operation === 'scale-in' && topology && refusesScaleIn(request, topology))
    objections.push({ kind: 'scale-in', isStricter: false });
  return { objections, topology };
}

/** `check` takes a file with few sections for a scale-out. Empty sections make it a cluster, and mean nothing to TiUP. */
function asWhole(yaml: string): string {
  if (!/^\w+:/m.test(yaml)) return yaml;
  const missing = ['pd_servers', 'tidb_servers'].filter((name) => !yaml.includes(name));
  return [yaml, ...missing.map((name) => `${name}: []`)].join('\n');
}

function objectionOf(finding: Finding): Objection {
  const { code } = finding;
  const ofOther =
    'port' in finding.message.args ? 'cross-cluster-port-conflict' : 'cross-cluster-dir-conflict';
  const kind =
    code === 'tiup/cross-cluster-conflict'
      ? ofOther
      : (kinds.find(([codes]) => codes.test(code))?.[1] ?? code.replace('tiup/', ''));
  return { kind, isStricter: breaksLater.has(code) || stricter.includes(code), finding };
}

function sides(today: string, wanted: string, version: string): Parameters<typeof change> {
  return [
    { today: [{ path, text: today }], wanted: [{ path, text: wanted }] },
    { language: 'en', clusterVersion: version },
  ];
}

/** Whether `change` needs no more than `edit-config`. Otherwise it replaces instances, or refuses. */
function isEdit({ base = '', yaml, version }: Request): boolean {
  const both = openProposal(...sides(base, yaml, version));
  if (!both.ok) throw new Error(render(both.problem, 'en'));
  const { today, cluster } = both.result;
  const { added, removed, redeployed, fields } = differenceOf(today.cluster, cluster);
  return (
    added.length + removed.length + redeployed.length === 0 && fields.every(({ isEditable }) => isEditable)
  );
}

function refusesScaleIn({ yaml, nodes = [], version }: Request, { instances }: EffectiveTopology): boolean {
  const wanted = parseDocument(yaml);
  for (const instance of instances.filter((one) => nodes.includes(idOf(one))).reverse()) {
    const { section } = instance;
    wanted.deleteIn([section.name, instances.filter((one) => one.section === section).indexOf(instance)]);
  }
  const answer = change(...sides(yaml, String(wanted), version));
  if (!answer.ok) throw new Error(render(answer.problem, 'en'));
  return !answer.result.ok;
}
