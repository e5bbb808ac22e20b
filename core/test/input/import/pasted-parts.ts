/** What the reader finds in pasted text, and the output that its tests share. */

import { strict as assert } from 'node:assert';
import { schemaOf } from '#core/input/import/schema/schema';
import { render } from '../../../src/base/messages/message';
import type { Inventory } from '../../../src/input/import/inventory';
import { looksPasted, readPasted } from '../../../src/input/import/read';
import { display, instances, type Rows } from './pasted-texts';

export function partsOf(text: string): readonly Inventory[] {
  const read = readPasted(text);
  assert.ok(read?.ok, read?.ok === false ? `${read.line}: ${render(read.problem, 'en')}` : 'not recognised');
  assert.ok(looksPasted(text));
  return read.result;
}
export const nodesOf = (text: string) => partsOf(text).flatMap(({ nodes = [] }) => nodes);
export const dumpsOf = (text: string) => partsOf(text).flatMap(({ dumps = [] }) => dumps);
export const tablesOf = (text: string) => schemaOf([{ path: 'paste.txt', parts: partsOf(text) }]).tables;
export const warningsOf = (text: string) =>
  partsOf(text).flatMap(({ warnings = [] }) => warnings.map((one) => render(one, 'en')));
export const briefly = (text: string) =>
  nodesOf(text).map(({ component, address, state, machine }) =>
    [component, address, state, machine].filter(Boolean).join(' '),
  );
export const upTo = (text: string, end: string) => text.slice(0, text.indexOf(end));
export const without = (rows: Rows, name: string) =>
  rows.map((row) => row.filter((_, column) => rows[0]?.[column] !== name));

export const shown = display(instances);
export const shownNodes = [
  'pd a:2379 Up',
  'tidb a:4000 Down',
  'tikv b:20160 Pending Offline',
  'tiflash c:9000 Up',
];
export const shownJson = JSON.stringify(
  {
    cluster_meta: {
      cluster_type: 'tidb',
      cluster_name: 'shop',
      cluster_version: 'v8.5.2',
      tls_enabled: false,
    },
    instances: instances.slice(1).map(([id, role, host, ports, , status, data_dir, deploy_dir]) => ({
      id,
      role,
      host,
      ports,
      status,
      data_dir,
      deploy_dir,
    })),
  },
  undefined,
  2,
);

export const statement =
  'CREATE TABLE `t` (\n  `id` bigint NOT NULL AUTO_INCREMENT COMMENT \'甲 | b; "c"\',\n  PRIMARY KEY (`id`),\n  KEY `k` (`id`)\n) ENGINE=InnoDB';
export const created = [
  ['Table', 'Create Table'],
  ['t', statement],
];
export const info = [
  ['instance', 'Type', 'version', 'status_address'],
  ['a:4000', 'tidb', '5.7.99', 'a:10081'],
  ['a:2379', 'pd', '8.5.2', 'a:2379'],
];
