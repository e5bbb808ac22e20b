/** Writes the plan of an imported cluster: its version, workload, measurements and machines. */

import { groupBy } from '../../base/collections/maps';
import { type Language, message, render, tr, translate } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { commentLine, type EditValue, flowText, stringText } from '../../base/text/edit/render';
import { sizeKeys } from '../../input/formats/plan/other-sizes';
import type { ImportedMeasurement, ImportedNode } from '../../input/import/inventory';
import { hostAndPort, isTombstoneNode, type MergedImport } from './merge';
import { machineOf } from './shares';
import { workloadLines } from './workload';

const messages = {
  about: tr('Imported by Regionwise. Add what is missing, such as objectives: { survive: zone }.'),
  source: tr('From {sources}'),
  doubted: tr('{source}. {doubts}'),
};

/** Returns a measured value, followed by a comment that names its source and its doubts. */
function measuredText({ value, source, doubts = [] }: ImportedMeasurement, language: Language): string {
  const comment =
    doubts.length > 0 ? message(messages.doubted, { source, doubts: paragraph(doubts) }) : source;
  return `${value} ${commentLine(render(comment, language))}`;
}

/** Returns the text of the plan. `sources` names the files or addresses that were read, and the date. */
export function planFile(merged: MergedImport, sources: string, language: Language, asOf?: string): string {
  const sourceComment = commentLine(translate(messages.source, language).replace('{sources}', () => sources));
  const { roles, hosts } = hardwareOf(merged);
  const rows = [
    ...merged.measured.map((measurement) => ({
      path: measurement.key.split('.'),
      text: measuredText(measurement, language),
    })),
    ...roles.map(({ path, value }) => ({ path, text: `${value} ${sourceComment}` })),
  ];
  const uniqueRows = [...groupBy(rows, ({ path }) => path.join('.')).values()].map(([first]) => first);
  // A plan may give the size of the data only once, and a measurement outranks the estimate from the tables.
  const isMeasured = merged.measured.some(({ key }) => sizeKeys.includes(key));
  const tableLines = workloadLines(merged.tables, language, isMeasured);
  const isOfWorkload = ({ path }: Row) => path[0] === 'workload';
  const workload = nestedLines(uniqueRows.filter(isOfWorkload), 0);
  return [
    commentLine(translate(messages.about, language)),
    ...(asOf === undefined ? [] : [`asOf: ${asOf}`]),
    ...(merged.version === undefined ? [] : [`version: ${stringText(merged.version)} ${sourceComment}`]),
    ...(workload.length === 0 && tableLines.length > 0 ? [`workload: ${sourceComment}`] : workload),
    ...tableLines,
    ...nestedLines(
      uniqueRows.filter((row) => !isOfWorkload(row)),
      0,
    ),
    ...(hosts.length === 0 ? [] : [`hosts: ${sourceComment}`, ...hosts]),
    '',
  ].join('\n');
}

/** One value of the plan: its path of keys, and its YAML followed by a comment. */
interface Row {
  readonly path: readonly string[];
  readonly text: string;
}

/** Returns the rows as nested YAML maps, beginning with the key at `depth` of their paths. */
function nestedLines(rows: readonly Row[], depth: number): string[] {
  return [...groupBy(rows, ({ path }) => path[depth] ?? '')].flatMap(([key, rowsUnderKey]) => {
    const head = `${'  '.repeat(depth)}${stringText(key)}:`;
    return rowsUnderKey[0].path.length === depth + 1
      ? [`${head} ${rowsUnderKey[0].text}`]
      : [head, ...nestedLines(rowsUnderKey, depth + 1)];
  });
}

const rolesWithHardware = ['pd', 'tidb', 'tikv', 'tiflash', 'tiproxy', 'ticdc'];

/** Returns the hardware keys of a role. TiDB and TiProxy store no data, so they have no `disk`. */
function keysOf(role: string): string[] {
  if (!rolesWithHardware.includes(role)) return [];
  return role === 'tidb' || role === 'tiproxy' ? ['cpu', 'memory'] : ['cpu', 'memory', 'disk'];
}

/**
 * Splits the hardware in two. `roles` has the values that all machines of a role share, for the plan's `hardware`.
 * `hosts` has the remaining values, as lines for the plan's `hosts`.
 */
function hardwareOf(merged: MergedImport): { roles: { path: string[]; value: string }[]; hosts: string[] } {
  const isOnPods = merged.namespace !== undefined;
  const nodesByHost = groupBy(
    merged.nodes.filter((node) => !isTombstoneNode(node)),
    ({ address }) => (isOnPods ? address : hostAndPort(address).host),
  );
  const machines = [...nodesByHost].map(([host, nodes]) => {
    // Only Pods need a location in the plan. `machineLocation` is the location of a Pod's Kubernetes Node.
    const labels = isOnPods ? (nodes[0].machineLocation ?? nodes[0].labels) : undefined;
    return {
      host,
      nodes,
      keys: hardwareValues(nodes, isOnPods),
      labels: Object.keys(labels ?? {}).length > 0 ? labels : undefined,
    };
  });
  const roles = rolesWithHardware.flatMap((role) => {
    const roleMachines = machines.filter(({ nodes }) => nodes.some(({ component }) => component === role));
    return keysOf(role).flatMap((key) => {
      const [value, differingValue] = new Set(roleMachines.map(({ keys }) => keys[key]));
      return value === undefined ||
        roleMachines.some(({ keys }) => keys[key] === undefined) ||
        differingValue !== undefined
        ? []
        : { role, key, value };
    });
  });
  const hosts = machines.flatMap(({ host, nodes, keys, labels }) => {
    const isCoveredByRoles = (key: string) =>
      nodes.every(
        ({ component }) =>
          !keysOf(component).includes(key) ||
          roles.some((shared) => shared.role === component && shared.key === key),
      );
    const hostValues = {
      ...Object.fromEntries(Object.entries(keys).filter(([key]) => !isCoveredByRoles(key))),
      ...(labels && { labels }),
    };
    return Object.keys(hostValues).length === 0 ? [] : `  ${stringText(host)}: ${flowText(hostValues)}`;
  });
  return {
    roles: roles.map(({ role, key, value }) => ({ path: ['hardware', role, key], value: String(value) })),
    hosts,
  };
}

/**
 * Returns the hardware of one machine or Pod. The disk is omitted if the machine has several stores, because it is
 * unknown whether they share one disk. The dump of the stores has their capacities anyway.
 */
function hardwareValues(
  nodes: readonly [ImportedNode, ...ImportedNode[]],
  isPod: boolean,
): Record<string, EditValue> {
  const maxOf = (values: readonly (number | undefined)[]) =>
    Math.max(0, ...values.map((value) => value ?? 0));
  // The plan lists a Pod with its own resources, not those of its Node.
  const { cores = 0, memoryBytes: memory = 0 } = isPod ? nodes[0] : machineOf(nodes);
  const stores = nodes.filter(({ component }) => component === 'tikv' || component === 'tiflash');
  const disk =
    stores.length > 1 ? 0 : maxOf((stores.length === 1 ? stores : nodes).map((node) => node.diskBytes));
  const rounded = (value: number) => Number(value.toPrecision(4));
  return {
    ...(cores > 0 && { cpu: rounded(cores) }),
    ...(memory > 0 && { memory: `${rounded(memory / 1024 ** 3)} GiB` }),
    ...(disk > 0 && { disk: `${rounded(disk / 1e9)} GB` }),
  };
}
