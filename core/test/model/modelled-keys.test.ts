import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { compare } from '#core/index';
import { configComponents, configKeys } from '#core/input/schemas/config/catalogue';
import { isModelled, modelledKeys } from '#core/model/description/settings/modelled-keys';
import { resultOf } from '../commands/standings/imports';
import { exampleTopology } from '../examples/topology';

/** The code that turns settings into figures. `observed.ts` only advises some settings, and `assumption-list.ts` only names them. */
const readers =
  /^(?:model\/(?:description|sizing|capacity|disks|budgets)|simulator|answers\/(?:size|judge|simulate|survive))\/|^base\/facts\/forwarding\.ts$|^input\/(?:config\/(?:merge-size|region-size|storage-engine)|formats\/(?:replication|throttles|tiflash-mode|tiup\/instance|operator\/pods))\.ts$/;

const words = new Set(
  readdirSync('core/src', { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter(
      (path) => readers.test(path) && /(?<!modelled-keys|memory\/observed|assumption-list)\.ts$/.test(path),
    )
    .flatMap(
      (path) =>
        readFileSync(`core/src/${path}`, 'utf8').match(
          /(?<=')[\w.-]+(?=')|(?<=`[\w.${}-]*\.)[\w-]+(?=[`.])/g,
        ) ?? [],
    ),
);
const lastWord = (key: string) => key.slice(key.lastIndexOf('.') + 1);

describe('the list of the settings that the models read', () => {
  it('has each key of the catalogue that their code names in full', () => {
    const named = configComponents.flatMap((component) =>
      [...configKeys(component).keys()].filter((key) => key.includes('.') && words.has(key)),
    );
    assert.deepEqual(
      named.filter((key) => !configComponents.some((one) => isModelled(one, key))),
      [],
    );
  });

  it('has no key that their code does not name', () => {
    const keys = Object.values(modelledKeys).flat();
    assert.deepEqual(
      keys.filter((key) => !words.has(key) && !words.has(lastWord(key))),
      [],
    );
  });
});

describe('two options that differ in one setting', () => {
  const tiup = (setting: string) =>
    exampleTopology({ version: 'v8.5.0', tikvConfig: [setting.replace(' =', ':')] });
  const manifest = (setting: string) =>
    `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: a }\nspec:\n  version: v8.5.0\n  pd: { replicas: 3, requests: { storage: 20Gi }, config: {} }\n  tidb: { replicas: 2, config: {} }\n  tikv:\n    replicas: 3\n    requests: { storage: 500Gi }\n    config: |\n      ${setting.replace(/^(.*)\./, '[$1]\n      ')}\n`;
  for (const [format, textOf] of Object.entries({ tiup, manifest }))
    for (const [setting, unmodelled] of [
      ['server.grpc-compression-type = "gzip"', ['tikv.server.grpc-compression-type']],
      // This is the default.
      ['server.grpc-compression-type = "none"', undefined],
      ['storage.block-cache.capacity = "8GB"', undefined],
    ] as const)
      it(`${unmodelled ? 'names' : 'does not name'} ${setting} of a ${format} file`, () => {
        const [today, other] = ['raftstore.hibernate-regions = true', setting].map((one) => [
          { path: 'a.yaml', text: textOf(one) },
        ]);
        const { options, outcome } = resultOf(compare(today ?? [], [other ?? []]));
        assert.deepEqual(options[1]?.unmodelled, unmodelled);
        assert.equal(/not modelled/.test(outcome.headline), unmodelled !== undefined, outcome.headline);
      });
});
