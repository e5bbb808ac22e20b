/**
 * `npx tsx tools/operator-schemas/config-fields.ts FOLDER`: writes the fields that TiDB Operator v1 keeps of a configuration
 * that is a map. FOLDER is `pkg/apis/pingcap/v1alpha1` of its release-1.6.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The struct that `UnmarshalJSON` of each component reads a map into (`*_config_wraper.go`). */
const roots = {
  pd: 'PDConfig',
  tikv: 'TiKVConfig',
  tidb: 'TiDBConfig',
  tiflash: 'CommonConfig',
  'tiflash-learner': 'ProxyConfig',
  ticdc: 'TiCDCConfig',
} as const;

interface Field {
  readonly type: string;
  /** Empty for a struct whose fields stand among those of this one. */
  readonly name: string;
  /** Its name in the TOML that the server gets. */
  readonly tomlName: string;
}

/** A struct, or a value, below which anything may stand: 1, or its name in TOML if that differs. */
type Tree = 1 | string | { readonly [name: string]: Tree };

const [, , folder] = process.argv;
if (folder === undefined) throw new Error('usage: config-fields.ts FOLDER');
const source = readdirSync(folder)
  .filter((name) => /_config\.go$/.test(name))
  .map((name) => readFileSync(join(folder, name), 'utf8'))
  .concat(/^type TiCDCConfig struct.*?^\}/ms.exec(readFileSync(join(folder, 'types.go'), 'utf8')) ?? [])
  .join('\n');

const structs = new Map(
  [...source.matchAll(/^type (\w+) struct \{\n(.*?)^\}/gms)].map(([, name = '', body = '']) => [
    name,
    body.split('\n').flatMap(fieldOf),
  ]),
);

function fieldOf(line: string): Field[] {
  const found = /^\s*(?:\w+\s+)?(\S+)\s+`.*?json:"([^",]*)/.exec(line);
  if (found === null || found[2] === '-') return [];
  const [, type = '', name = ''] = found;
  return [{ type: type.replace('*', ''), name, tomlName: /toml:"([^",]+)/.exec(line)?.[1] ?? name }];
}

function treeOf(type: string): Tree {
  const fields = structs.get(type);
  // A type of its own that is no struct here takes what it likes.
  if (fields === undefined) return 1;
  const tree: Record<string, Tree> = {};
  for (const field of fields) {
    const below = treeOf(field.type);
    if (field.name !== '')
      tree[field.name] = below === 1 && field.tomlName !== field.name ? field.tomlName : below;
    else if (below !== 1) Object.assign(tree, below);
  }
  return tree;
}

const trees = Object.fromEntries(Object.entries(roots).map(([component, type]) => [component, treeOf(type)]));
const text = JSON.stringify(trees);
writeFileSync(
  'core/src/input/schemas/operator/generated/config-fields.ts',
  `// Made by tools/operator-schemas/config-fields.ts from TiDB Operator release-1.6 (Apache-2.0).\nexport const configFieldsText =\n  '${text}';\n`,
);
