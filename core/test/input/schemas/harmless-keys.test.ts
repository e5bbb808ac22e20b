import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { hazardOf } from '#core/input/schemas/changes/hazards';
import { operatorClass } from '#core/input/schemas/changes/operator-fields';
import { settingClass } from '#core/input/schemas/changes/settings';
import { fieldClass } from '#core/input/schemas/changes/tiup-fields';
import { configComponents, configKeys } from '#core/input/schemas/config/catalogue';
import { type OpenApiSchema, schemaOf, schemaRow } from '#core/input/schemas/operator/schema';
import { global, monitored } from '#core/input/schemas/tiup/map-sections';
import { serverSections } from '#core/input/schemas/tiup/topology';

/** Returns the paths of a schema's fields, down to the given depth. */
function pathsOf(schema: OpenApiSchema | undefined, depth: number): string[] {
  return Object.entries(depth === 0 ? {} : (schema?.fields ?? {})).flatMap(([name, row]) => [
    name,
    ...pathsOf(schemaRow(row), depth - 1).map((path) => `${name}.${path}`),
  ]);
}

const groupKinds = ['PD', 'TiKV', 'TiDB', 'TiFlash', 'TiCDC', 'TiProxy'].map((name) => `${name}Group`);

/** Returns the keys whose change gets a ✓, each after the name of its owner. */
function keysWithTick(): string[] {
  const isOk = (found: { readonly how: string } | undefined) =>
    found?.how === 'online' || found?.how === 'restart';
  const operatorPaths = [
    ...pathsOf(schemaOf('pingcap.com/v1alpha1', 'TidbCluster'), 4),
    ...['Cluster', ...groupKinds].flatMap((kind) => pathsOf(schemaOf('core.pingcap.com/v1alpha1', kind), 5)),
  ].flatMap(
    (path) =>
      /^spec\.(?:(?:pd|ti(?:kv|db|flash|cdc|proxy)|template\.spec)\.)?(\w+(?:\.\w+)?)$/.exec(path)?.[1] ?? [],
  );
  const keys = [
    ...configComponents.flatMap((owner) =>
      [...configKeys(owner).values()].flatMap(({ key, component }) =>
        component === owner && isOk(settingClass(owner, key)) ? { owner, key } : [],
      ),
    ),
    ...[global, monitored, ...serverSections].flatMap(({ name, fields }) =>
      fields.flatMap((field) =>
        isOk(fieldClass(name, field)) ? ({ owner: 'tiup', key: field.name } as const) : [],
      ),
    ),
    ...operatorPaths.flatMap((key) =>
      isOk(operatorClass(key)) ? ({ owner: 'operator', key } as const) : [],
    ),
  ];
  return [
    ...new Set(keys.flatMap(({ owner, key }) => (hazardOf(owner, key) ? [] : `${owner} ${key}`))),
  ].sort();
}

describe('the keys whose change gets a ✓', () => {
  it('have all been read', () => {
    const path = 'core/test/input/schemas/harmless-keys.txt';
    const read = new Set(readFileSync(path, 'utf8').split(/\r?\n/));
    const unread = keysWithTick().filter((key) => !read.has(key));
    assert.deepEqual(unread, [], `Read what these keys do. Then add each to hazards.ts, or to ${path}.`);
  });
});
