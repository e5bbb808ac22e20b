/** Converts the rows of `tiup cluster display`, from text or JSON, to nodes. The column keys are those of the JSON. */

import { message } from '../../../base/messages/message';
import { parseReadableSize } from '../../../base/units/bytes';
import type { ImportedNode, Inventory, Read } from '../inventory';
import type { Table } from '../tables/table';
import { found, type Row, refused } from '../terminal/block';
import { messages } from '../terminal/messages';
import { namePorts } from './display-ports';
import { componentOf, isAddress, labelsOf, storeNode, versionOf } from './node';

/** Reads the header and the rows of the output. Returns undefined for a DM cluster. */
export function readDisplayRows(head: Row, { columns, rows }: Table, command: string): Read {
  if ((head.get('cluster_type') ?? 'tidb') !== 'tidb') return undefined;
  const name = head.get('cluster_name');
  const hasTls = head.get('tls_encryption') === 'enabled' || head.get('tls_enabled') === 'true';
  const cluster: Inventory = {
    ...(name === undefined ? {} : { name, hasTls }),
    ...versionOf(head.get('cluster_version')),
  };
  if (columns.includes('machine')) return found({ ...cluster, ...readLabelled(head, rows) });
  const bad = rows.find(({ cells }) => !isAddress(cells.get('id') ?? ''));
  if (bad !== undefined) {
    return refused(message(messages.badValue, { column: 'ID', value: bad.cells.get('id') ?? '' }), bad.line);
  }
  const isFiltered = /\sdisplay\s/.test(command) && /\s(?:-[RN]|--role|--node)/.test(command);
  const listed = rows.map(({ cells }) => ({ node: nodeOf(cells), ports: cells.get('ports') ?? '' }));
  const { ofRows, ...exporters } = namePorts(
    listed.map(({ node, ports }) => ({ component: node.component, numbers: ports.split('/').map(Number) })),
  );
  const nodes = listed.map(({ node }, index) => ({ ...node, ...ofRows[index] }));
  return found({
    ...cluster,
    ...exporters,
    nodes,
    ...(isFiltered ? { warnings: [message(messages.filtered)] } : {}),
  });
}

function nodeOf(cells: Row): ImportedNode {
  const value = (key: string) => (/^-?$/.test(cells.get(key) ?? '') ? undefined : cells.get(key));
  const role = cells.get('role') ?? '';
  const component = componentOf(role.split(' ')[0] ?? '');
  const mode = (['write', 'compute'] as const).find((word) => role.includes(`(${word})`));
  // PD adds `|L` for its leader and `|UI` for the dashboard.
  const [state, ...marks] = value('status')?.split('|') ?? [];
  const [dataDir, deployDir] = [value('data_dir'), value('deploy_dir')];
  return {
    component,
    address: cells.get('id') ?? '',
    ...(mode === undefined ? {} : { tiflashMode: mode }),
    ...(state === undefined ? {} : { state }),
    ...(component === 'pd' && marks.includes('L') ? { isLeader: true } : {}),
    ...(dataDir === undefined ? {} : { dataDir }),
    ...(deployDir === undefined ? {} : { deployDir }),
  };
}

/** Reads the output of `--labels`. Its status is ignored, because it shows dead stores as `Up` (TiUP, api/pdapi.go). */
function readLabelled(head: Row, rows: Table['rows']): Inventory {
  const nodes: ImportedNode[] = [];
  let machine = '';
  for (const { cells } of rows) {
    machine = cells.get('machine') || machine;
    const port = cells.get('port');
    if (!port) continue;
    const address = `${/^[^[].*:/.test(machine) ? `[${machine}]` : machine}:${port}`;
    const diskBytes = parseReadableSize(cells.get('capacity') ?? '');
    const labels = labelsOf((cells.get('labels') ?? '').slice(1, -1), ':');
    nodes.push({ ...storeNode(address, labels), ...(diskBytes ? { diskBytes } : {}) });
  }
  const levels = head.get('location_labels') ?? head.get('location_label');
  const text = JSON.stringify({ replication: { 'location-labels': levels } }, undefined, 2);
  return {
    nodes,
    warnings: [message(messages.labelsOnly)],
    ...(levels ? { dumps: [{ kind: 'config', text, isDerived: true }] } : {}),
  };
}
