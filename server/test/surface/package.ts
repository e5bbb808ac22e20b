/** The surface that the shipped files show: the library, VS Code's contributions, the action, the hooks and the schemas. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import * as library from '#core/index';

interface Manifest {
  readonly bin: object;
  readonly contributes: {
    readonly commands: readonly { readonly command: string }[];
    readonly configuration: { readonly properties: Readonly<Record<string, Schema>> };
    readonly menus: Readonly<Record<string, readonly { readonly command: string }[]>>;
    readonly problemMatchers: readonly { readonly name: string }[];
    readonly views: Readonly<Record<string, readonly { readonly id: string }[]>>;
    readonly walkthroughs: readonly { readonly id: string }[];
  };
}

interface Schema {
  readonly $ref?: string;
  readonly definitions?: Readonly<Record<string, Schema>>;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly default?: unknown;
}

const read = (path: string) => readFileSync(path, 'utf8');
const prefixed = (prefix: string, names: readonly unknown[]) => names.map((name) => `${prefix}${name}`);

export function packageItems(): string[] {
  const hooks: readonly { readonly id: string }[] = parse(read('.pre-commit-hooks.yaml'));
  return [
    ...prefixed('library ', Object.keys(library)),
    ...prefixed('action input ', Object.keys(parse(read('action.yml')).inputs)),
    ...hooks.map(({ id }) => `pre-commit hook ${id}`),
    ...manifestItems(JSON.parse(read('package.json'))),
    ...bundleItems(read('dist/cli.cjs') + read('dist/server.js')),
    ...['plan', 'scenario', 'settings'].flatMap(schemaItems),
  ];
}

function manifestItems({ bin, contributes }: Manifest): string[] {
  const { commands, configuration, menus, problemMatchers, views, walkthroughs } = contributes;
  const ofVsCode = [
    ...commands.map(({ command }) => `command ${command}`),
    ...Object.entries(configuration.properties).flatMap(([name, setting]) => [
      `setting ${name}`,
      `setting ${name} default=${JSON.stringify(setting.default)}`,
      ...prefixed(`setting ${name}=`, setting.enum ?? []),
    ]),
    ...Object.entries(menus)
      .filter(([menu]) => menu !== 'commandPalette')
      .flatMap(([menu, entries]) => entries.map(({ command }) => `menu ${menu} ${command}`)),
    ...problemMatchers.map(({ name }) => `problemMatcher ${name}`),
    ...Object.values(views).flatMap((entries) => entries.map(({ id }) => `view ${id}`)),
    ...walkthroughs.map(({ id }) => `walkthrough ${id}`),
  ];
  return [...prefixed('bin ', Object.keys(bin)), ...prefixed('vscode ', ofVsCode)];
}

/** No table lists these names, so they are searched for in the built code. */
function bundleItems(code: string): string[] {
  const all = (pattern: RegExp) => code.match(pattern) ?? [];
  return [
    ...prefixed('environment ', all(/(?<=env\.)REGIONWISE_[A-Z_]+/g)),
    ...prefixed('comment ', all(/regionwise-disable-[a-z-]*[a-z]/g)),
  ];
}

function schemaItems(name: string): string[] {
  const root: Schema = JSON.parse(read(`schemas/${name}.schema.json`));
  const itemsOf = (schema: Schema | boolean | undefined, path: string): string[] => {
    if (typeof schema !== 'object') return [];
    const choices = schema.const === undefined ? (schema.enum ?? []) : [schema.const];
    const referred = root.definitions?.[schema.$ref?.replace('#/definitions/', '') ?? ''];
    return [
      ...choices.map((choice) => `${path}=${JSON.stringify(choice)}`),
      ...Object.entries(schema.properties ?? {}).flatMap(([key, inner]) => [
        `${path}.${key}`,
        ...itemsOf(inner, `${path}.${key}`),
      ]),
      ...itemsOf(schema.additionalProperties, `${path}.*`),
      ...itemsOf(schema.items, `${path}[]`),
      ...[referred, ...(schema.anyOf ?? [])].flatMap((inner) => itemsOf(inner, path)),
    ];
  };
  return prefixed('schema ', [name, ...itemsOf(root, name)]);
}
