/** Draws overlays in many spellings, and edits of what they render. */

import { parseAllDocuments, stringify } from 'yaml';
import type { RandomStream } from '#core/base/random';
import type { Files } from './overlay';

type Value = string | number | boolean | Value[] | { [key: string]: Value };
type Fields = Record<string, Value>;

const pick = <Item>(random: RandomStream, items: readonly Item[]) =>
  items[random.below(items.length)] as Item;
const some = <Item>(random: RandomStream, most: number, make: (index: number) => Item) =>
  Array.from({ length: random.below(most + 1) }, (_, index) => make(index));
const isMap = (value: Value | undefined): value is Fields =>
  typeof value === 'object' && !Array.isArray(value);

const settings = (random: RandomStream) =>
  ['[storage]', 'a = 1', '', '  # note', 'b = "x"', `c = ${random.below(9)}`]
    .filter(() => random.below(4) > 0)
    .join('\n')
    .trim() + pick(random, ['\n', '\n', '\nz = true']);

const makers: Readonly<Record<string, (random: RandomStream) => Value>> = {
  replicas: (random) => random.below(9),
  image: (random) => pick(random, ['tikv:v8', '8', 'a b', '', "it's", 'a, b']),
  paused: (random) => random.below(2) === 0,
  config: settings,
  limits: (random) =>
    Object.fromEntries(some(random, 2, (index) => [['cpu', 'a/b'][index], `${random.below(9)}Gi`])),
  zones: (random) => some(random, 3, () => pick(random, ['a', 'b', 'c'])),
  volumes: (random) => some(random, 3, (index) => ({ name: `v${index}`, size: random.below(3) })),
};

function component(random: RandomStream): Fields {
  return Object.fromEntries(
    Object.entries(makers).flatMap(([key, make]) => (random.below(2) ? [[key, make(random)]] : [])),
  );
}

const object = (kind: string, name: string, spec: Value) => ({
  apiVersion: 'pingcap.com/v1alpha1',
  kind,
  metadata: { name },
  spec,
});

function spelled(random: RandomStream, value: unknown): string {
  if (random.below(10) === 0) return `${JSON.stringify(value, undefined, 2)}\n`;
  // Kustomize reads a patch that starts with `[` as JSON.
  const collectionStyle = random.below(10) === 0 && !Array.isArray(value) ? 'flow' : 'any';
  const defaultStringType = pick(random, ['PLAIN', 'PLAIN', 'PLAIN', 'QUOTE_SINGLE'] as const);
  const options = {
    indent: pick(random, [2, 2, 4]),
    indentSeq: random.below(2) === 0,
    defaultKeyType: 'PLAIN',
  } as const;
  return stringify(value, { ...options, collectionStyle, defaultStringType, lineWidth: 0 });
}

/** Returns a base, a component and the overlay `prod`. */
export function randomOverlay(random: RandomStream): Files {
  const files: Record<string, string> = {};
  const write = (path: string, value: unknown) => {
    const text = spelled(random, value);
    const commented = text.startsWith('{')
      ? text
      : `# About\n${text.replace(/^ *(?:replicas: \d|limits:|spec:)$/gm, '$& # why')}`;
    files[path] = random.below(6) === 0 ? commented.replaceAll('\n', '\r\n') : commented;
    return path.slice(path.indexOf('/') + 1);
  };
  const perhaps = (fields: Fields) =>
    Object.fromEntries(Object.entries(fields).filter(() => random.below(3) === 0));
  const cluster = (name: string) =>
    object('TidbCluster', name, { pd: component(random), tikv: component(random) });
  const names = ['db', 'other'];
  const resources = names.map((name) => write(`base/${name}.yaml`, cluster(name)));
  write('base/kustomization.yaml', { resources, ...perhaps({ namePrefix: 'eu-', namespace: 'tidb' }) });
  const merge = () =>
    object('TidbCluster', pick(random, names), { [pick(random, ['pd', 'tikv'])]: component(random) });
  const operations = () =>
    Object.entries({ ...component(random), replicas: 1 }).map(([key, value]) => ({
      op: 'add',
      path: `/spec/tikv/${key}`,
      value,
    }));
  const target = () => ({ kind: 'TidbCluster', ...(random.below(3) ? { name: pick(random, names) } : {}) });
  const entry = (path: string, patch: unknown) =>
    random.below(2)
      ? { path: write(path, patch) }
      : {
          patch: pick(random, [(text: string) => text, (text: string) => text.trimEnd()])(
            spelled(random, patch),
          ),
        };
  const patches = (folder: string) =>
    some(random, 3, (index) => {
      const [path, form] = [`${folder}/patch-${index}.yaml`, random.below(4)];
      return form < 2
        ? entry(path, merge())
        : { ...entry(path, form === 2 ? merge() : operations()), target: target() };
    });
  write('part/kustomization.yaml', {
    apiVersion: 'kustomize.config.k8s.io/v1alpha1',
    kind: 'Component',
    patches: patches('part'),
  });
  write('prod/kustomization.yaml', {
    resources: ['../base', ...some(random, 1, () => write('prod/own.yaml', cluster('own')))],
    ...perhaps({
      namePrefix: 'prod-',
      nameSuffix: '-1',
      namespace: 'prod',
      components: ['../part'],
      labels: [{ pairs: { env: 'prod' } }],
    }),
    ...(random.below(4) ? { patches: patches('prod') } : {}),
    ...(random.below(4) ? {} : { patchesStrategicMerge: [write('prod/old.yaml', merge())] }),
    ...(random.below(4)
      ? {}
      : {
          patchesJson6902: [
            { ...entry('prod/json.yaml', operations()), target: { ...target(), name: 'db' } },
          ],
        }),
  });
  return files;
}

/** Reads objects. `isTrimmed` drops the last line break of each string, which Kustomize trims from an inline patch. */
export const objectsIn = (text: string, isTrimmed = false): Fields[] =>
  parseAllDocuments(text).map((document) =>
    document.toJS({
      reviver: (_, value) => (isTrimmed && typeof value === 'string' ? value.replace(/\n$/, '') : value),
    }),
  );

/** Returns the objects after one to three edits of their `spec`. An object may be added or dropped too. */
export function randomlyEdited(random: RandomStream, text: string, mayAddOrDrop: boolean): Fields[] {
  const objects = objectsIn(text);
  for (let count = random.below(3); count >= 0; count--) {
    const { spec } = pick(random, objects);
    if (!isMap(spec)) continue;
    const name = pick(random, ['pd', 'tikv', 'tikv', 'tiflash']);
    const fields = spec[name];
    const [key, make] = pick(random, Object.entries(makers));
    if (!isMap(fields)) spec[name] = component(random);
    else if (random.below(5) === 0) delete fields[key];
    else fields[key] = make(random);
  }
  if (!mayAddOrDrop) return objects;
  const [first] = objects;
  if (random.below(10) === 0 && first)
    objects.push({ ...first, kind: 'TiFlashGroup', spec: component(random) });
  return random.below(10) === 0 ? objects.slice(1) : objects;
}
