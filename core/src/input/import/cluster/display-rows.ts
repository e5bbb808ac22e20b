/** Converts the rows of `tiup cluster display`, from text or JSON, to nodes. The column keys are those of the JSON. */

import { majority } from '../../../base/facts/majority';
import { message } from '../../../base/messages/message';
import { parseReadableSize } from '../../../base/units/bytes';
import { notInPd, stateOfWord } from '../../cluster/shown';
import type { ImportedNode, Inventory, InventoryResult } from '../inventory';
import { componentOf, isAddress, labelsOf, storeNode, versionOf } from '../node';
import type { PastedTable } from '../tables/table';
import { importedResult, importProblem, type TerminalRow } from '../terminal/block';
import { messages } from '../terminal/messages';
import { namePorts } from './display-ports';

/**
 * Reads the output of `display`. `head` has the `key: value` lines above the table, and `command` is the command line
 * that the user ran. Returns undefined for a cluster of another type, such as TiDB Data Migration.
 */
export function readDisplayRows(
  head: TerminalRow,
  { columns, rows }: PastedTable,
  command: string,
): InventoryResult {
  if ((head.get('cluster_type') ?? 'tidb') !== 'tidb') return undefined;
  const name = head.get('cluster_name');
  const hasTls = head.get('tls_encryption') === 'enabled' || head.get('tls_enabled') === 'true';
  const cluster: Inventory = {
    ...(name === undefined ? {} : { name, hasTls }),
    ...versionOf(head.get('cluster_version')),
  };
  // Only the output of `--labels` has the column Machine.
  if (columns.includes('machine')) return importedResult({ ...cluster, ...readLabelsOutput(head, rows) });
  const badRow = rows.find(({ cells }) => !isAddress(cells.get('id') ?? ''));
  if (badRow !== undefined) {
    return importProblem(
      message(messages.badValue, { column: 'ID', value: badRow.cells.get('id') ?? '' }),
      badRow.line,
    );
  }
  // With `--role` or `--node`, the output lists only some of the nodes.
  const isFiltered = /\sdisplay\s/.test(command) && /\s(?:-[RN]|--role|--node)/.test(command);
  const nodesWithPorts = rows.map(({ cells }) => ({ node: nodeOf(cells), ports: cells.get('ports') ?? '' }));
  const { portsByRow, ...exporters } = namePorts(
    nodesWithPorts.map(({ node, ports }) => ({
      component: node.component,
      numbers: ports.split('/').map(Number),
    })),
  );
  const nodes = nodesWithPorts.map(({ node }, index) => ({ ...node, ...portsByRow[index] }));
  return importedResult({
    ...cluster,
    ...exporters,
    nodes: withoutUnaskedStates(nodes),
    ...(isFiltered ? { warnings: [message(messages.filtered)] } : {}),
  });
}

/** Keeps N/A only where it means that PD does not know a store. TiUP also prints it if it could not ask PD. */
function withoutUnaskedStates(nodes: readonly ImportedNode[]): readonly ImportedNode[] {
  const isStore = ({ component, tiflashMode }: ImportedNode) =>
    component === 'tikv' || (component === 'tiflash' && tiflashMode !== 'compute');
  const isUp = ({ state }: ImportedNode) => stateOfWord(state) === 'Up';
  const members = nodes.filter(({ component }) => component === 'pd');
  const pdAnswered =
    members.filter(isUp).length >= majority(members.length) || nodes.filter(isStore).some(isUp);
  return nodes.map((node) => {
    const { state, ...stateless } = node;
    return state !== notInPd || (pdAnswered && isStore(node)) ? node : stateless;
  });
}

function nodeOf(cells: TerminalRow): ImportedNode {
  const filledCell = (key: string) => (/^-?$/.test(cells.get(key) ?? '') ? undefined : cells.get(key));
  const role = cells.get('role') ?? '';
  const component = componentOf(role.split(' ')[0] ?? '');
  const mode = (['write', 'compute'] as const).find((word) => role.includes(`(${word})`));
  // The status of a PD member ends with `|L` for the leader, and with `|UI` for the member that runs the dashboard.
  const [state, ...stateSuffixes] = filledCell('status')?.split('|') ?? [];
  const [dataDir, deployDir] = [filledCell('data_dir'), filledCell('deploy_dir')];
  return {
    component,
    address: cells.get('id') ?? '',
    ...(mode === undefined ? {} : { tiflashMode: mode }),
    ...(state === undefined ? {} : { state }),
    ...(component === 'pd' && stateSuffixes.includes('L') ? { isLeader: true } : {}),
    ...(dataDir === undefined ? {} : { dataDir }),
    ...(deployDir === undefined ? {} : { deployDir }),
  };
}

/**
 * Reads the output of `--labels`, where a row with a machine precedes the rows of its stores. The status is ignored,
 * because it shows dead stores as `Up` (TiUP, api/pdapi.go).
 */
function readLabelsOutput(head: TerminalRow, rows: PastedTable['rows']): Inventory {
  const nodes: ImportedNode[] = [];
  let machine = '';
  for (const { cells } of rows) {
    machine = cells.get('machine') || machine;
    const port = cells.get('port');
    if (!port) continue;
    // An IPv6 address needs brackets before the port.
    const address = `${/^[^[].*:/.test(machine) ? `[${machine}]` : machine}:${port}`;
    const diskBytes = parseReadableSize(cells.get('capacity') ?? '');
    const labels = labelsOf((cells.get('labels') ?? '').slice(1, -1), ':');
    nodes.push({ ...storeNode(address, labels), ...(diskBytes ? { diskBytes } : {}) });
  }
  const locationLabels = head.get('location_labels') ?? head.get('location_label');
  // The keys of the location labels are passed on as a minimal dump of PD's configuration.
  const text = JSON.stringify({ replication: { 'location-labels': locationLabels } }, undefined, 2);
  return {
    nodes,
    warnings: [message(messages.labelsOnly)],
    ...(locationLabels ? { dumps: [{ kind: 'config', text, isDerived: true }] } : {}),
  };
}
