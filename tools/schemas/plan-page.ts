/** The reference of the plan's keys, from the rows that also check a plan. */
import { planKeys, planTree } from '#core/input/formats/plan/keys';
import type { KeyNode, KeySpec } from '#core/input/formats/schema/key-spec';

export const planPage = 'docs/reference/plan.md';

/** The page with the reference between its two marks. */
export function withKeys(page: string): string {
  const sections = [...planTree.children].map(([name, node]) => section(name, node)).join('\n\n');
  return page.replace(
    /(<!-- keys:.*-->)[\s\S]*(<!-- end of keys -->)/,
    (_, from, to) => `${from}\n\n${sections}\n\n${to}`,
  );
}

/** Every component takes the keys of `default`. */
const repeated = /^hardware\.(?!default)\w+\./;

/** What stands for `*` in an example. */
const names: Readonly<Record<string, string>> = {
  hosts: '10.0.1.1',
  'hosts.*.labels': 'zone',
  formulas: 'space_amplification',
};

function section(name: string, node: KeyNode): string {
  const examples = new Map(descendants(node).map((one) => [one.spec, exampleOf(one)]));
  const start = node.item === undefined ? `${name}.` : `${name}[].`;
  const rows = planKeys
    .filter(({ path }) => path.startsWith(start) && !path.endsWith('[]') && !repeated.test(path))
    .map(
      (spec) => `| \`${spec.path.slice(start.length)}\` | ${meaningOf(spec)} | \`${examples.get(spec)}\` |`,
    );
  const table =
    rows.length === 0 ? [] : [['| key | meaning | example |', '|---|---|---|', ...rows].join('\n')];
  const same = name === 'hardware' ? ' Every component takes the keys of `default`.' : '';
  const about = `${node.spec === undefined ? '' : meaningOf(node.spec)}${same}\nExample: \`${name}: ${exampleOf(node, 1)}\``;
  return [`### \`${name}\``, about, ...table].join('\n\n');
}

function descendants(node: KeyNode | undefined): KeyNode[] {
  return node === undefined
    ? []
    : [node, ...[...node.children.values(), node.wildcard, node.item].flatMap(descendants)];
}

function meaningOf({ description, type, fallback }: KeySpec): string {
  const words = type.kind === 'word' ? ` One of ${type.words.map((word) => `\`${word}\``).join(', ')}.` : '';
  return `${description.en}${words}${fallback === undefined ? '' : ` Default: \`${fallback}\`.`}`;
}

/** Of a map, its first keys. */
function exampleOf({ spec, item, wildcard, children }: KeyNode, keys = 3): string {
  if (spec?.example !== undefined) return spec.example;
  if (item !== undefined) return `[${exampleOf(item)}]`;
  if (wildcard !== undefined) return `{ ${names[spec?.path ?? '']}: ${exampleOf(wildcard)} }`;
  return `{ ${[...children]
    .slice(0, keys)
    .map(([key, child]) => `${key}: ${exampleOf(child)}`)
    .join(', ')} }`;
}
