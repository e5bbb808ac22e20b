/** Prints Pods and Nodes in each form of kubectl 1.34, and as editors and terminals change those forms. */

import { stringify } from 'yaml';

export interface ExampleNode {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly isLost?: boolean;
}

export interface ExamplePod {
  readonly name: string;
  /** Null for a Pod that is Pending. */
  readonly node: string | null;
}

export const zoneKey = 'topology.kubernetes.io/zone';
/** The value of each Pod's environment variable, which no answer may print. */
export const password = 'hunter2';

const stored = { creationTimestamp: '2026-05-01T00:00:00Z' };
const ready = (isReady: boolean) => [{ status: isReady ? 'True' : 'Unknown', type: 'Ready' }];

const nodeObject = ({ name, labels, isLost }: ExampleNode) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { ...stored, labels, name },
  spec: {},
  status: { conditions: ready(!isLost) },
});

const podObject = ({ name, node }: ExamplePod) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { ...stored, name, namespace: 'shop' },
  spec: { containers: [{ env: [{ name: 'PASS', value: password }] }], ...(node && { nodeName: node }) },
  status: node ? { conditions: ready(true), phase: 'Running' } : { phase: 'Pending' },
});

const listOf = (items: readonly object[]) => ({ apiVersion: 'v1', items, kind: 'List', metadata: {} });
const json = (value: unknown) => `${JSON.stringify(value, undefined, 4)}\n`;
const yaml = (value: unknown) => stringify(value, { indentSeq: false, aliasDuplicateObjects: false });

/** KYAML has braces and quoted values, and puts the braces of neighbouring items into one line. */
function kyaml(value: unknown, indent = ''): string {
  if (Array.isArray(value)) return `[${value.map((item) => kyaml(item, indent)).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const pairs = Object.entries(value).map(
    ([key, one]) => `${indent}  ${key}: ${kyaml(one, `${indent}  `)},\n`,
  );
  return pairs.length === 0 ? '{}' : `{\n${pairs.join('')}${indent}}`;
}

const objectForms: Readonly<Record<string, (items: readonly object[]) => string>> = {
  '-o json': (items) => json(listOf(items)),
  'JSON that begins with metadata': (items) => json({ metadata: {}, items, kind: 'List' }),
  'a stream of JSON objects': (items) => items.map(json).join(''),
  'a bare JSON array': json,
  '-o yaml': (items) => yaml(listOf(items)),
  '-o kyaml': (items) => `---\n${kyaml(listOf(items))}\n`,
  'separate documents': (items) => items.map(yaml).join('---\n'),
  'YAML in flow style': (items) =>
    stringify(listOf(items), { collectionStyle: 'flow', aliasDuplicateObjects: false }),
  'indented YAML': (items) => `$ kubectl get -o yaml\n${yaml(listOf(items)).replace(/^(?=.)/gm, '    ')}`,
  'YAML with spaces and CRLF at its line ends': (items) => yaml(listOf(items)).replaceAll('\n', '  \r\n'),
  'two YAML lists without a separator': (items) =>
    yaml(listOf(items.slice(0, 1))) + yaml(listOf(items.slice(1))),
};

type Rows = readonly (readonly string[])[];

function aligned(rows: Rows): string {
  const widthOf = (at: number) => Math.max(...rows.map((cells) => cells[at]?.length ?? 0));
  const padded = (cell: string, at: number, cells: readonly string[]) =>
    at < cells.length - 1 ? cell.padEnd(widthOf(at) + 3) : cell;
  return rows.map((cells) => `${cells.map(padded).join('')}\n`).join('');
}

const joinedBy = (separator: string) => (rows: Rows) =>
  rows.map((cells) => `${cells.join(separator)}\n`).join('');

const layouts: Readonly<Record<string, (rows: Rows) => string>> = {
  '': aligned,
  ' with tabs': joinedBy('\t'),
  ' with single spaces': joinedBy(' '),
  ' as Markdown': ([titles = [], ...rows]) =>
    [titles, titles.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join(''),
};

type Columns<Item> = Readonly<Record<string, (item: Item) => string>>;

function formsOf<Item>(objectOf: (item: Item) => object, tables: Readonly<Record<string, Columns<Item>>>) {
  const ofObjects = Object.entries(objectForms).map(
    ([name, print]) => [name, (items: readonly Item[]) => print(items.map(objectOf))] as const,
  );
  const ofTables = Object.entries(tables).flatMap(([flag, columns]) =>
    Object.entries(layouts).map(([suffix, layout]) => {
      const cellsOf = (item: Item) => Object.values(columns).map((cell) => cell(item));
      return [
        flag + suffix,
        (items: readonly Item[]) => layout([Object.keys(columns), ...items.map(cellsOf)]),
      ] as const;
    }),
  );
  return new Map([...ofObjects, ...ofTables]);
}

const nodeColumns: Columns<ExampleNode> = {
  NAME: ({ name }) => name,
  STATUS: ({ isLost }) => (isLost ? 'NotReady' : 'Ready'),
  ROLES: () => '<none>',
  AGE: () => '12d',
  VERSION: () => 'v1.34.3',
};
const wideNodeColumns: Columns<ExampleNode> = {
  ...nodeColumns,
  'INTERNAL-IP': () => '10.0.0.1',
  'EXTERNAL-IP': () => '<none>',
  'OS-IMAGE': () => 'Ubuntu 22.04.4 LTS',
  'KERNEL-VERSION': () => '5.15.0',
  'CONTAINER-RUNTIME': () => 'containerd://1.7.2',
};
const ZONE = ({ labels }: ExampleNode) => labels[zoneKey] ?? '';
const LABELS = ({ labels }: ExampleNode) =>
  Object.entries(labels)
    .map((pair) => pair.join('='))
    .join();

export const nodeForms = formsOf(nodeObject, {
  '--show-labels': { ...nodeColumns, LABELS },
  '-o wide --show-labels': { ...wideNodeColumns, LABELS },
  '-L': { ...nodeColumns, ZONE },
  '-o wide -L': { ...wideNodeColumns, ZONE },
});

const podColumns: Columns<ExamplePod> = {
  NAME: ({ name }) => name,
  READY: ({ node }) => (node ? '1/1' : '0/1'),
  STATUS: ({ node }) => (node ? 'Running' : 'Pending'),
  // The second form appears if the clock of the Node is ahead.
  RESTARTS: ({ name }) => ['0', '3 (<invalid> ago)', '2 (5h ago)'][Number(name.at(-1)) % 3] ?? '0',
  AGE: () => '12d',
  IP: () => '<none>',
  NODE: ({ node }) => node ?? '<none>',
  'NOMINATED NODE': () => '<none>',
  'READINESS GATES': () => '<none>',
};

export const podForms = formsOf(podObject, {
  '-o wide': podColumns,
  '-A -o wide --show-labels': { NAMESPACE: () => 'shop', ...podColumns, LABELS: () => 'a=b' },
  '-o custom-columns': {
    NODE: ({ node }) => node ?? '<none>',
    NAME: ({ name }) => name,
    PHASE: ({ node }) => (node ? 'Running' : 'Pending'),
  },
});
