/** Writes the plan of an imported cluster: its version, workload, measurements and machines. */

import { groupBy } from '../../base/collections/maps';
import { type Language, render, tr, translate } from '../../base/messages/message';
import { commentLine, type EditValue, flowText, stringText } from '../../base/text/edit/render';
import type { ImportedNode, Measurement } from '../../input/import/inventory';
import { type Found, hostAndPort, isGone } from './merge';
import { machineOf } from './shares';
import { workloadLines } from './workload';

const messages = {
  about: tr('Imported by Regionwise. Add what is missing, such as objectives: { survive: zone }.'),
  source: tr('From {sources}'),
};

/** Returns a measured value, followed by a comment that names its source. */
function measuredText({ value, source }: Measurement, language: Language): string {
  return `${value} ${commentLine(render(source, language))}`;
}

/** Returns the text of the plan. `sources` names the files or addresses that were read, and the date. */
export function planFile(found: Found, sources: string, language: Language): string {
  const from = commentLine(translate(messages.source, language).replace('{sources}', () => sources));
  const { roles, hosts } = hardwareOf(found);
  const rows = [
    ...found.measured.map((one) => ({ path: one.key.split('.'), text: measuredText(one, language) })),
    ...roles.map(({ path, value }) => ({ path, text: `${value} ${from}` })),
  ];
  const tree = [...groupBy(rows, ({ path }) => path.join('.')).values()].map(([first]) => first);
  const tables = found.tables.length === 0 ? [] : workloadLines(found.tables, language);
  const isOfWorkload = ({ path }: Row) => path[0] === 'workload';
  // A plan has only one key for the size of the data, and the lines for the tables may already include it.
  const hasSize = tables.some((line) => /^ {2}(?:data|innodbSize):/.test(line));
  const isSecondSize = ({ path }: Row) => hasSize && path[1] === 'data';
  const workload = nested(
    tree.filter((row) => isOfWorkload(row) && !isSecondSize(row)),
    0,
  );
  return [
    commentLine(translate(messages.about, language)),
    ...(found.version === undefined ? [] : [`version: ${stringText(found.version)} ${from}`]),
    ...(workload.length === 0 && tables.length > 0 ? [`workload: ${from}`] : workload),
    ...tables,
    ...nested(
      tree.filter((row) => !isOfWorkload(row)),
      0,
    ),
    ...(hosts.length === 0 ? [] : [`hosts: ${from}`, ...hosts]),
    '',
  ].join('\n');
}

interface Row {
  readonly path: readonly string[];
  readonly text: string;
}

function nested(rows: readonly Row[], depth: number): string[] {
  return [...groupBy(rows, ({ path }) => path[depth] ?? '')].flatMap(([key, own]) => {
    const head = `${'  '.repeat(depth)}${stringText(key)}:`;
    return own[0].path.length === depth + 1 ? [`${head} ${own[0].text}`] : [head, ...nested(own, depth + 1)];
  });
}

const plannedRoles = ['pd', 'tidb', 'tikv', 'tiflash', 'tiproxy', 'ticdc'];

/** Returns the hardware keys of a role. TiDB and TiProxy store no data, so they have no `disk`. */
function keysOf(role: string): string[] {
  if (!plannedRoles.includes(role)) return [];
  return role === 'tidb' || role === 'tiproxy' ? ['cpu', 'memory'] : ['cpu', 'memory', 'disk'];
}

/** Splits the hardware into values that all nodes of a component share, for `hardware`, and the rest, for `hosts`. */
function hardwareOf(found: Found): { roles: { path: string[]; value: string }[]; hosts: string[] } {
  const isOnPods = found.namespace !== undefined;
  const placed = groupBy(
    found.nodes.filter((node) => !isGone(node)),
    ({ address }) => (isOnPods ? address : hostAndPort(address).host),
  );
  const machines = [...placed].map(([host, nodes]) => {
    const labels = isOnPods ? (nodes[0].place ?? nodes[0].labels) : undefined;
    return {
      host,
      nodes,
      keys: hardwareKeys(nodes, isOnPods),
      labels: Object.keys(labels ?? {}).length > 0 ? labels : undefined,
    };
  });
  const roles = plannedRoles.flatMap((role) => {
    const own = machines.filter(({ nodes }) => nodes.some(({ component }) => component === role));
    return keysOf(role).flatMap((key) => {
      const [value, other] = new Set(own.map(({ keys }) => keys[key]));
      return value === undefined || own.some(({ keys }) => keys[key] === undefined) || other !== undefined
        ? []
        : { role, key, value };
    });
  });
  const hosts = machines.flatMap(({ host, nodes, keys, labels }) => {
    const isCommon = (key: string) =>
      nodes.every(
        ({ component }) =>
          !keysOf(component).includes(key) || roles.some((one) => one.role === component && one.key === key),
      );
    const own = {
      ...Object.fromEntries(Object.entries(keys).filter(([key]) => !isCommon(key))),
      ...(labels && { labels }),
    };
    return Object.keys(own).length === 0 ? [] : `  ${stringText(host)}: ${flowText(own)}`;
  });
  return {
    roles: roles.map(({ role, key, value }) => ({ path: ['hardware', role, key], value: String(value) })),
    hosts,
  };
}

/**
 * Returns the hardware of one machine or Pod. The disk is omitted for several stores, because they may or may not
 * share it; the dump of the stores has their capacities.
 */
function hardwareKeys(
  nodes: readonly [ImportedNode, ...ImportedNode[]],
  isPod: boolean,
): Record<string, EditValue> {
  const most = (values: readonly (number | undefined)[]) => Math.max(0, ...values.map((value) => value ?? 0));
  // The plan lists a Pod with its own resources, not those of its Node.
  const { cores = 0, memoryBytes: memory = 0 } = isPod ? nodes[0] : machineOf(nodes);
  const stores = nodes.filter(({ component }) => component === 'tikv' || component === 'tiflash');
  const disk =
    stores.length > 1 ? 0 : most((stores.length === 1 ? stores : nodes).map((node) => node.diskBytes));
  const rounded = (value: number) => Number(value.toPrecision(4));
  return {
    ...(cores > 0 && { cpu: rounded(cores) }),
    ...(memory > 0 && { memory: `${rounded(memory / 1024 ** 3)} GiB` }),
    ...(disk > 0 && { disk: `${rounded(disk / 1e9)} GB` }),
  };
}
