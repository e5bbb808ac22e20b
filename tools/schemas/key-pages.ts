/** Generates the reference pages of the plan's and the scenario's keys from the tables that validate those files. */
import { shownWords } from '#core/input';
import { planTree } from '#core/input/formats/plan/keys';
import { scenarioTree } from '#core/input/formats/scenario/keys';
import { exampleOf } from '#core/input/formats/schema/example';
import { descendants, type KeyNode, type KeySpec } from '#core/input/formats/schema/key-spec';

/** The keys that repeat an earlier row. `notes` describes them in one sentence. */
const repeated = [
  /^hardware\.(?!default\.)/,
  /^hosts\.\*\.(?!labels$)/,
  /^prices\.(?!list|node|s3|traffic)/,
  /^observed\.(?!tikv)\w+Memory$/,
  /^events\[\]\.how\.\w+$/,
];

const components = '`tidb`, `tikv`, `pd`, `tiflash`, `tiproxy`, `ticdc` and `monitoring`';

/** A sentence for each section that has repeated keys. */
const notes: Readonly<Record<string, string>> = {
  observed:
    '`tidbMemory`, `pdMemory`, `tiflashMemory`, `ticdcMemory` and `tiproxyMemory` work like `tikvMemory`.',
  hardware: `${components} take the keys of \`default\`.`,
  hosts: 'A host also takes the keys of `hardware.default`.',
  prices: `${components} override \`node\` for one component.`,
};

/** Returns the Markdown that lists the keys of a plan. */
export function planKeysPage(): string {
  const about =
    'A [plan file](plan.md) has a name such as `topology.plan.yaml`. It states what the topology beside it cannot: the workload, the hardware and your objectives. ' +
    'A *share* is a percentage, and *one replica* means the size of the data without its further replicas.';
  return keysPage('Keys of a plan file', 'workload: { data: 500 GB }', about, planTree);
}

/** Returns the Markdown that lists the keys of a scenario. */
export function scenarioKeysPage(): string {
  const example = 'events: [{ at: 0 s, fail: zone=z3 }]';
  const about =
    'A [scenario](scenarios.md) is a file with failures and operations to simulate, and with the results that you expect. ' +
    'Some keys refer to the cluster’s [plan file](plan.md), which has its workload, or to [saved pd-ctl output](../guide/quarterly-review.md#save-the-state-of-a-running-cluster).';
  return keysPage('Keys of a scenario', example, about, scenarioTree);
}

function keysPage(title: string, example: string, about: string, tree: KeyNode): string {
  return [
    `# ${title}`,
    `\`\`\`yaml\n${example}\n\`\`\``,
    about,
    'In a key, `[]` is an item of a list and `*` is a name of your choice.',
    ...[...tree.children].map(([name, node]) => section(name, node)),
  ].join('\n\n');
}

function section(name: string, node: KeyNode): string {
  const start = node.item === undefined ? `${name}.` : `${name}[].`;
  const rows = descendants(node).flatMap((one) => {
    const { spec } = one;
    if (spec === undefined || !spec.path.startsWith(start) || spec.path.endsWith('[]')) return [];
    if (repeated.some((pattern) => pattern.test(spec.path))) return [];
    const key = spec.path.slice(start.length).replaceAll('\\', '');
    return [`| \`${key}\` | ${meaningOf(spec)} | ${exampleCell(one)} |`];
  });
  const about = [
    node.spec === undefined ? undefined : meaningOf(node.spec),
    notes[name],
    rows.length === 0 || node.wildcard !== undefined ? `Example: \`${name}: ${exampleOf(node)}\`` : undefined,
  ].filter((sentence) => sentence !== undefined);
  const table =
    rows.length === 0 ? [] : [['| key | meaning | example |', '|---|---|---|', ...rows].join('\n')];
  return [`## \`${name}\``, about.join(' '), ...table].join('\n\n');
}

function meaningOf({ description, type, fallback }: KeySpec): string {
  const words =
    type.kind === 'word'
      ? ` One of ${shownWords(type.words)
          .map((word) => `\`${word}\``)
          .join(', ')}.`
      : '';
  return `${description.en}${words}${fallback === undefined ? '' : ` Default: \`${fallback}\`.`}`;
}

/** Returns the example of a value. A map or a list has none, because the rows of its keys follow. */
function exampleCell({ spec }: KeyNode): string {
  return spec?.example === undefined ? '' : `\`${spec.example}\``;
}
